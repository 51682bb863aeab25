package dev.detsim.agent.cache;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.CacheHome;
import dev.detsim.agent.jdk.JdkImage;
import dev.detsim.agent.jdk.JdkNeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the caches, with one {@link CacheFile} for each key. Several JVMs may use it at once.
 *
 * @param path empty if no directory can be written: the cache then lives as long as the JVM
 */
public record CacheDirectory(Optional<Path> path) {
    /**
     * The number of files that are kept of each kind, by the beginning of their names. Each build of the agent leaves
     * some behind.
     */
    private static final Map<String, Integer> KEPT = Map.of("jdk-", 4, "statics-", 64, "work-", 1024);
    private static final String SUFFIX = ".cache";

    /** The directory that the user named, or else the first usable one of the usual places. */
    public static CacheDirectory choose(@Nullable Path named, Map<String, String> environment) {
        if (named == null) {
            return new CacheDirectory(
                    CacheHome.of(environment, System.getProperty("user.home")).filter(CacheDirectory::isUsable)
                            .or(() -> temporary(Path.of(System.getProperty("java.io.tmpdir")))));
        }
        if (!isUsable(named)) {
            throw new AgentException("cache directory [" + named + "] is not writable. Set a writable directory with"
                    + " the agent argument [cache=...] or with DETSIM_AGENT_CACHE");
        }
        return new CacheDirectory(Optional.of(named));
    }

    /**
     * Returns this user's directory in one that all users share. It holds code that this JVM will run, so nobody else may own it or be
     * able to write to it.
     */
    static Optional<Path> temporary(Path shared) {
        try {
            Path fresh = createPrivate(shared.resolve("detsim." + System.nanoTime()));
            try {
                UserPrincipal user = Files.getOwner(fresh);
                Path directory = shared.resolve("detsim-" + user.getName().replace('\\', '_'));
                if (!Files.exists(directory, NOFOLLOW_LINKS)) {
                    fresh.toFile().renameTo(directory.toFile()); // fails only if another JVM was faster
                }
                return isPrivate(directory, user) ? Optional.of(directory) : Optional.empty();
            } finally {
                Files.deleteIfExists(fresh);
            }
        } catch (IOException unusable) {
            return Optional.empty();
        }
    }

    /** {@code Files.createTempDirectory} would start the security providers before the agent has rewritten them. */
    private static Path createPrivate(Path directory) throws IOException {
        return directory.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? Files.createDirectory(directory,
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")))
                : Files.createDirectory(directory);
    }

    static boolean isPrivate(Path directory, UserPrincipal user) throws IOException {
        var posix = Files.getFileAttributeView(directory, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        return Files.isDirectory(directory, NOFOLLOW_LINKS) && Files.getOwner(directory, NOFOLLOW_LINKS).equals(user)
                && (posix == null || Collections.disjoint(posix.readAttributes().permissions(),
                        List.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE)));
    }

    private static boolean isUsable(Path directory) {
        try {
            Files.createDirectories(directory);
            return Files.isWritable(directory);
        } catch (IOException e) {
            return false;
        }
    }

    /** The directory into which classes are dumped for debugging. */
    public Path debug() {
        return path.orElse(Path.of(System.getProperty("java.io.tmpdir"))).resolve("debug");
    }

    /** Reads the cache for the running JDK, which is empty if there is no file. */
    public JdkCache open(long agentDigest, boolean hasRaceHooks, Consumer<String> log) throws IOException {
        CacheKey key = CacheKey.of(agentDigest);
        CacheFile plain = file(key, "", log);
        CacheFile file = hasRaceHooks ? file(key, "-races", log) : plain;
        var cache = new JdkCache(file, hasRaceHooks ? plain : null, Linking.running());
        cache.refresh();
        file.compact();
        return cache;
    }

    private CacheFile file(CacheKey key, String variant, Consumer<String> log) {
        return new CacheFile(path.map(directory -> directory.resolve(key.fileName(variant))).orElse(null),
                key.text() + variant, log);
    }

    /** Checks that the JDK has all that detsim needs, and adds the hashes of its archive to a cache that lacks them. */
    public void create(JdkCache cache, JdkNeeds needs, Consumer<String> log) {
        long[] hashes = ArchiveProbe.hashes();
        needs.table().checkForDuplicates();
        List<String> missing = needs.missingIfWhole(JdkImage.running());
        if (!missing.isEmpty()) {
            throw JdkNeeds.refusal(missing);
        }
        cache.putHashes(hashes);
        log.accept("cache created");
        try {
            if (path.isPresent()) {
                deleteOldest(path.get());
            }
        } catch (IOException e) {
            log.accept("old caches not deleted: " + e);
        }
    }

    static void deleteOldest(Path directory) throws IOException {
        for (Map.Entry<String, Integer> kind : KEPT.entrySet()) {
            deleteOldest(directory, kind.getKey(), kind.getValue());
        }
    }

    private static void deleteOldest(Path directory, String head, int kept) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Comparator<Path> byAge = Comparator.comparing(file -> file.toFile().lastModified());
            List<Path> oldest = files.filter(file -> isCache(file.getFileName().toString(), head))
                    .sorted(byAge.reversed()).skip(kept).toList();
            for (Path file : oldest) {
                Files.deleteIfExists(file);
            }
        }
    }

    private static boolean isCache(String name, String head) {
        return name.startsWith(head) && name.endsWith(SUFFIX);
    }

    @Override
    public String toString() {
        return path.map(Path::toString).orElse("memory");
    }
}
