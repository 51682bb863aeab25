package dev.detsim.agent.start;

import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Links, and so verifies, each class of java.base and each hook: the JVM does so before it lists the methods of a class. */
public final class LinkAll {
    private static int linked;
    private static int failed;

    private LinkAll() {
    }

    /** Prints failures and a count. */
    public static void main(String[] arguments) throws IOException {
        Path base = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base");
        try (Stream<Path> files = Files.walk(base)) {
            files.filter(file -> file.toString().endsWith(".class") && !file.endsWith("module-info.class"))
                    .forEach(file -> link(file.subpath(2, file.getNameCount()).toString().replace('/', '.')));
        }
        try (var jar = FileSystems.newFileSystem(Path.of("target", "detsim-agent.jar"));
                Stream<Path> hooks = Files.list(jar.getPath("/hooks/java/lang"))) {
            // The classes for other systems use substitutes, which are not defined here.
            hooks.map(file -> "java.lang." + file.getFileName())
                    .filter(name -> !name.matches(".*(Nestmate|Windows|Elsewhere).*")).forEach(LinkAll::link);
        }
        System.out.println(linked > 7000 ? "linked all of java.base, " + failed + " failed" : "linked only " + linked);
    }

    private static void link(String path) {
        try {
            Class<?> type = Class.forName(path.substring(0, path.length() - ".class".length()), false, null);
            type.getDeclaredMethods();
            linked++;
        } catch (ReflectiveOperationException | LinkageError e) {
            failed++;
            System.out.println(path + ": " + e);
        }
    }
}
