package dev.detsim.runner.jvm.daemon;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The system and security properties that the JDK or a shared library has read once, in a world. Such code sees the values of the first
 * process that uses it, and keeps them. A daemon must therefore not serve a build that could give it other values.
 *
 * <p>A <i>setter</i> is a class of the project that has the name of such a property among its constants, and sets properties. If there is a
 * setter, a daemon serves only the same tests, and only while no setter is edited.
 */
final class RememberedProperties {
    /** Parts of the names of the methods and annotations that set a property. */
    private static final List<String> SETTING = List.of("setPropert", "clearProperty", "SystemProperty");

    private final BooleanSupplier mayRemember;
    /** Tells for each name whether its first reader may remember the value. */
    private final Map<String, Boolean> names = new ConcurrentHashMap<>();
    private final Map<Path, Scanned> scanned = new HashMap<>();
    private Map<Path, String> setters = Map.of();

    /** The text is that of the class file, or empty if the class sets no property. */
    private record Scanned(String stamp, String text) {
    }

    RememberedProperties(BooleanSupplier mayRemember) {
        this.mayRemember = mayRemember;
    }

    /** Notes that the calling code reads a property. */
    void read(String name) {
        if (!names.containsKey(name)) {
            names.put(name, mayRemember.getAsBoolean());
        }
    }

    /** Finds the setters of a build that has started at a time in epoch milliseconds. It may have run an older version of a newer file. */
    void endBuild(Map<Path, ProjectClassFile> classFiles, long start) {
        setters = findSetters(classFiles);
        setters.replaceAll((file, text) -> requireNonNull(classFiles.get(file)).hasChangedSince(start) ? "" : text);
    }

    /** Returns why the next build could set other values. */
    Optional<String> change(Map<Path, ProjectClassFile> classFiles, boolean hasSameTests) {
        var now = findSetters(classFiles);
        return Stream.concat(setters.keySet().stream(), now.keySet().stream())
                .filter(file -> !hasSameTests || !setters.getOrDefault(file, "").equals(now.get(file))).findFirst()
                .map(file -> "[" + file + "] sets a property that the JDK or a library reads only once");
    }

    private Map<Path, String> findSetters(Map<Path, ProjectClassFile> classFiles) {
        var constants = names.entrySet().stream().filter(Map.Entry::getValue).map(name -> constant(name.getKey()))
                .toList();
        var found = new TreeMap<Path, String>();
        classFiles.forEach((file, classFile) -> {
            String text = constants.isEmpty() ? "" : textOf(file, classFile);
            if (!text.isEmpty() && constants.stream().anyMatch(text::contains)) {
                found.put(file, text);
            }
        });
        return found;
    }

    /** Returns the entry of an ASCII text in a constant pool (JVMS 4.4.7). */
    private static String constant(String text) {
        return "\1" + (char) (text.length() >> Byte.SIZE) + (char) (text.length() & 0xff) + text;
    }

    private String textOf(Path file, ProjectClassFile classFile) {
        var known = scanned.get(file);
        if (known == null || !known.stamp().equals(classFile.version())) {
            try (var content = classFile.content().open()) {
                String text = new String(content.readAllBytes(), StandardCharsets.ISO_8859_1);
                known = new Scanned(classFile.version(), SETTING.stream().anyMatch(text::contains) ? text : "");
                scanned.put(file, known);
            } catch (IOException deleted) {
                return "";
            }
        }
        return known.text();
    }
}
