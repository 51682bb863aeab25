package dev.detsim.tests.twin;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Prints what each scenario of some packages answers in worlds, and its hash: to be compared with another JVM, as {@code build/windows} does. */
public final class TwinHashes {
    private TwinHashes() {
    }

    /** Needs the directory of the test classes, the number of seeds, and packages below {@code dev.detsim.tests}. */
    public static void main(String[] args) throws Exception {
        Path classes = Path.of(args[0], "dev", "detsim", "tests");
        for (String name : Arrays.asList(args).subList(2, args.length)) {
            for (Class<?> type : types(classes.resolve(name), "dev.detsim.tests." + name + ".")) {
                hashes(type, Integer.parseInt(args[1])).forEach(System.out::println);
            }
        }
        System.exit(0);
    }

    private static List<Class<?>> types(Path directory, String prefix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith("TwinsTest.class"))
                    .sorted().<Class<?>>map(name -> type(prefix + name.replace(".class", ""))).toList();
        }
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name, false, TwinHashes.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The scenarios of a class, each under so many seeds. */
    public static List<String> hashes(Class<?> type, int seeds) {
        return Arrays.stream(type.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(TwinTest.class))
                .sorted(Comparator.comparing(Method::getName))
                .flatMap(method -> IntStream.range(0, seeds).mapToObj(seed -> run(method, seed))).toList();
    }

    private static String run(Method method, long seed) {
        Seen seen = new Seen();
        TwinExtension.Scenario scenario = new TwinExtension.Scenario(method);
        RunResult result = Worlds.run(RunOptions.of(seed), sim -> scenario.invoke(seen));
        return method.getDeclaringClass().getSimpleName() + "." + method.getName() + " " + seed + " "
                + Long.toHexString(result.hash()) + " " + result.steps() + " "
                + result.failure().map(e -> "failed by " + e.getClass().getName()).orElse("") + seen.answers();
    }
}
