package dev.detsim.tests.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Prints what the classes of the JDK that programs start with hash to in a world, and what else is as old. */
final class HashesOfClasses {
    private HashesOfClasses() {
    }

    /** Takes no arguments. */
    public static void main(String[] args) throws Exception {
        List<String> names = Files.readAllLines(Path.of(System.getProperty("java.home"), "lib", "classlist")).stream()
                .filter(line -> line.startsWith("java/")).map(line -> line.split(" ")[0].replace('/', '.'))
                .toList();
        RunResult result = Worlds.run(RunOptions.of(1), sim -> {
            List<Class<?>> classes = new ArrayList<>(List.of(int.class, boolean.class, void.class));
            for (String name : names) {
                classes.add(Class.forName(name, false, null));
            }
            Map<Class<?>, Integer> order = new HashMap<>();
            for (Class<?> c : classes) {
                System.out.println(c.getName() + " " + c.hashCode());
                order.put(c, order.size());
            }
            System.out.println(order.values());
            System.out.println("modules " + ModuleLayer.boot().modules());
            System.out.println("hidden " + hashes(new Object[] {Comparator.comparing(String::length).getClass(),
                ((Runnable) () -> {}).getClass()}));
            System.out
                    .println(int[].class.hashCode() + " " + String[].class.hashCode() + " " + int[][].class.hashCode());
            System.out.println("" + hashes(StandardOpenOption.values()) + hashes(TimeUnit.values())
                    + hashes(RoundingMode.values()) + hashes(Thread.State.values()));
            System.out.println(
                    hashes(new Object[] {ClassLoader.getSystemClassLoader(), ClassLoader.getPlatformClassLoader()}));
        });
        result.failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
    }

    private static List<Integer> hashes(Object[] objects) {
        List<Integer> hashes = new ArrayList<>();
        for (Object o : objects) {
            hashes.add(o.hashCode());
        }
        return hashes;
    }
}
