package probe;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ServiceLoader;

/** A program that tells what it finds on its class path. */
public final class Probe implements Runnable {
    private static int runs;

    public static void main(String[] args) throws Exception {
        System.out.println("entries: " + System.getProperty("java.class.path").split(File.pathSeparator).length);
        System.out.println("text: " + text());
        ServiceLoader.load(Runnable.class).forEach(Runnable::run);
        System.out.println("runs: " + runs);
        System.out.println("from: " + Probe.class.getProtectionDomain().getCodeSource().getLocation());
        System.out.println("own loader: " + (Thread.currentThread().getContextClassLoader() == Probe.class.getClassLoader()));
        for (String name : args) {
            System.out.println(name + ": " + find(name));
        }
    }

    private static String text() throws IOException {
        try (var in = Probe.class.getResourceAsStream("/text.txt")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String find(String name) {
        try {
            return Class.forName(name).getName();
        } catch (ClassNotFoundException e) {
            return e.toString();
        }
    }

    @Override
    public void run() {
        runs++;
    }
}
