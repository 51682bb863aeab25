package dev.detsim.agent;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The usual place of detsim's caches. */
public final class CacheHome {
    private CacheHome() {
    }

    /** Returns the directory, which need not exist. For a user ID without a name, the JDK gives the home directory as "?". */
    public static Optional<Path> of(Map<String, String> environment, String userHome) {
        return Stream.of(Path.of(environment.getOrDefault("XDG_CACHE_HOME", "")), Path.of(userHome, ".cache"),
                Path.of(environment.getOrDefault("HOME", ""), ".cache")).filter(Path::isAbsolute).findFirst()
                .map(caches -> caches.resolve("detsim"));
    }
}
