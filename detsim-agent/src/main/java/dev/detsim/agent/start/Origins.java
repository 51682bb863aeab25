package dev.detsim.agent.start;

import dev.detsim.agent.statics.StaticsTransformer.Origin;
import java.io.File;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out where a class comes from. A module such as {@code detsim-kafka} runs a server that is not under test, and marks the directory
 * of the server's jars with a file. The classes' names cannot serve for this, because the test's clients have the same names.
 */
final class Origins {
    private static final String MARKER = "detsim-not-under-test";
    private static final Map<String, Boolean> MARKED_JARS = new ConcurrentHashMap<>();

    private Origins() {
    }

    static Origin of(@Nullable ClassLoader loader, @Nullable ProtectionDomain domain) {
        return new Origin(loader, OwnClasses.contain(domain), !isMarked(domain));
    }

    private static boolean isMarked(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        URL location = source == null ? null : source.getLocation();
        return location != null && location.getProtocol().equals("file") && location.getPath().endsWith(".jar")
                && MARKED_JARS.computeIfAbsent(location.getPath(), Origins::hasMarker);
    }

    private static boolean hasMarker(String jar) {
        // In a URL's path, a plus sign stands for itself.
        File file = new File(URLDecoder.decode(jar.replace("+", "%2B"), StandardCharsets.UTF_8));
        return new File(file.getParentFile(), MARKER).exists();
    }
}
