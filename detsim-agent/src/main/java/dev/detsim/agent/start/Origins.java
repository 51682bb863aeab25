package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.OwnClasses;
import dev.detsim.agent.rewrite.ObserverHooks.Part;
import dev.detsim.agent.statics.StaticsTransformer.Origin;
import java.io.File;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where a class comes from. A module such as {@code detsim-kafka} runs a server that is not under test, and marks the directory
 * of the server's jars with a file. The classes' names cannot serve for this, because the test's clients have the same names.
 */
final class Origins {
    private static final String MARKER = "detsim-not-under-test";
    private static final Pattern MAIN_OUTPUT = Pattern.compile(".*(/target/classes/|/main/|(?<!tests|fixtures)\\.jar)");
    private static final Map<String, Boolean> MARKED_JARS = new ConcurrentHashMap<>();

    /** The paths of jars, by those in their URLs. */
    private static final Map<String, String> JARS = new ConcurrentHashMap<>();

    private Origins() {
    }

    static Origin of(@Nullable ClassLoader loader, @Nullable ProtectionDomain domain, String name) {
        String jar = jarOf(domain);
        return new Origin(loader, partOf(domain, name),
                jar.isEmpty() || !MARKED_JARS.computeIfAbsent(jar, Origins::hasMarker), jar);
    }

    private static Part partOf(@Nullable ProtectionDomain domain, String name) {
        if (domain != null && OwnClasses.contain(domain)) {
            String output = domain.getCodeSource().getLocation().getPath();
            return MAIN_OUTPUT.matcher(output).matches() ? Part.MAIN : Part.TESTS;
        }
        return isCopyOfOwn(domain, name) ? Part.TESTS : Part.LIBRARY;
    }

    /** A framework such as Quarkus transforms some of the project's classes, and defines them from memory, without a location. */
    private static boolean isCopyOfOwn(@Nullable ProtectionDomain domain, String name) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        if (source == null || source.getLocation() != null) {
            return false;
        }
        URL original = ClassFileReader.locate(ClassPath.loader(), name);
        return original != null && original.getProtocol().equals("file");
    }

    private static String jarOf(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        URL location = source == null ? null : source.getLocation();
        if (location == null || !location.getProtocol().equals("file") || !location.getPath().endsWith(".jar")) {
            return "";
        }
        return JARS.computeIfAbsent(location.getPath(), Origins::decoded);
    }

    /** In a URL's path, a plus sign stands for itself. */
    private static String decoded(String path) {
        return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static boolean hasMarker(String jar) {
        return new File(new File(jar).getParentFile(), MARKER).exists();
    }
}
