package dev.detsim.gradle;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.gradle.api.file.FileCollection;

/** Looks into resolved class paths, so that it does not matter how a library has got there. */
final class ClassPaths {
    private static final String JUNIT_4 = "org/junit/runner/Runner.class";
    private static final String JUNIT_3 = "junit/framework/TestCase.class";
    private static final String VINTAGE = "org/junit/vintage/engine/VintageTestEngine.class";
    private static final String DETSIM = "dev/detsim/junit/Simulation.class";
    private static final String SIMULATION = "Ldev/detsim/junit/Simulation;";

    private ClassPaths() {
    }

    /** Returns whether a class path has detsim and JUnit 3 or 4, but not the engine that runs their tests on the JUnit Platform. */
    static boolean lacksVintage(FileCollection path) {
        return has(path, DETSIM) && (has(path, JUNIT_4) || has(path, JUNIT_3)) && !has(path, VINTAGE);
    }

    static boolean hasDetsim(FileCollection path) {
        return has(path, DETSIM);
    }

    static boolean hasTestNgEngine(FileCollection path) {
        return has(path, "org/junit/support/testng/engine/TestNGTestEngine.class");
    }

    /** Returns whether these class directories form a Java module. */
    static boolean isModule(FileCollection classes) {
        return has(classes, "module-info.class");
    }

    private static boolean has(FileCollection path, String entry) {
        return path.getFiles().stream().anyMatch(file -> has(file, entry));
    }

    private static boolean has(File root, String entry) {
        if (!root.isFile()) {
            return new File(root, entry).isFile();
        }
        try (var jar = new ZipFile(root)) {
            return jar.getEntry(entry) != null;
        } catch (ZipException noJar) {
            return false; // The JVM ignores such an entry too.
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "class path entry [" + root + "]: expected a readable file; check its permissions", e);
        }
    }

    /** Returns whether a class in these directories uses the annotation {@code Simulation}. */
    static boolean hasSimulations(FileCollection classes) {
        return classes.getAsFileTree().getFiles().stream().filter(file -> file.getName().endsWith(".class"))
                .anyMatch(file -> read(file.toPath()).contains(SIMULATION));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException("test class [" + file + "]: expected a readable file; check its permissions",
                    e);
        }
    }
}
