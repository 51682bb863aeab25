package dev.detsim.agent;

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
 * Tells the classes of the project from those of its libraries: they come from directories. So do those of the other modules of a build,
 * unless it has packed them already; then the jar lies beside the directory, as Maven and Gradle leave it.
 */
public final class OwnClasses {
    private static final String CLASSES = "classes";
    private static final Map<String, Boolean> JARS = new ConcurrentHashMap<>();

    private OwnClasses() {
    }

    /** Whether the project's own classes are in this domain. */
    public static boolean contain(@Nullable ProtectionDomain domain) {
        CodeSource source = domain == null ? null : domain.getCodeSource();
        URL location = source == null ? null : source.getLocation();
        if (location == null || !location.getProtocol().equals("file")) {
            return false;
        }
        String path = location.getPath();
        return path.endsWith("/") || JARS.computeIfAbsent(path, OwnClasses::isJustBuilt);
    }

    /** Whether the jar is {@code target/x.jar} or {@code build/libs/x.jar}, beside {@code classes}. */
    private static boolean isJustBuilt(String jar) {
        File directory = new File(URLDecoder.decode(jar, StandardCharsets.UTF_8)).getParentFile();
        return hasClasses(directory)
                || (directory != null && directory.getName().equals("libs") && hasClasses(directory.getParentFile()));
    }

    private static boolean hasClasses(@Nullable File directory) {
        return directory != null && new File(directory, CLASSES).isDirectory();
    }
}
