package dev.detsim.runner.jvm.launch;

import dev.detsim.agent.CacheHome;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory through which builds find daemons. Only its owner can enter it. Hosts and containers can share a home, but neither sockets nor
 * process IDs, so each {@linkplain ProcessState#machine machine} has its own directory.
 *
 * <ul>
 * <li>{@code KEY-TUNING-PID} is the socket of an idle daemon. A busy daemon has none, and an idle one ends when its socket is deleted.
 * <li>{@code start-PID} is the socket on which a new daemon waits for the build that has started it.
 * <li>{@code log-PID} has what the JVM itself prints, such as the report of a crash.
 * <li>{@code note-TESTS} says what certain tests have left in a daemon, which then had to end. For an hour, they get none.
 * </ul>
 */
public record DaemonDirectory(Path path) {
    /** Maximum number of idle daemons of a user. */
    public static final int MOST_IDLE = 3;
    /** Maximum number of bytes in the path of the parent. That of a socket can have 103 on macOS, and the names of the machine and the socket need 27. */
    private static final int LONGEST_PATH = 76;
    private static final String NOTE = "note-";
    private static final Duration NOTE_LIFETIME = Duration.ofHours(1);
    /** The time after which the unused directory of another machine is deleted. A machine gets a new one whenever it boots. */
    private static final Duration MACHINE_LIFETIME = Duration.ofDays(7);
    private static final String OWNER_ONLY = "rwx------";

    /** Returns the user's directory, which is created if necessary; empty if there is no private place for sockets. */
    static Optional<DaemonDirectory> of(Map<String, String> environment) {
        var runtime = Path.of(environment.getOrDefault("XDG_RUNTIME_DIR", ""));
        var path = runtime.isAbsolute() && Files.isDirectory(runtime) ? Optional.of(runtime.resolve("detsim"))
                : CacheHome.of(environment, System.getProperty("user.home")).map(cache -> cache.resolve("daemons"));
        return path.filter(DaemonDirectory::isPrivate)
                .map(parent -> parent.resolve(digits(ProcessState.machine().hashCode(), 5)))
                .filter(own -> own.toFile().mkdir() || Files.isDirectory(own)).map(DaemonDirectory::new);
    }

    /** Returns a name of at most the given length for a hash. */
    static String digits(int hash, int length) {
        return Integer.toString(Math.floorMod(hash, (int) Math.pow(Character.MAX_RADIX, length)), Character.MAX_RADIX);
    }

    private static boolean isPrivate(Path path) {
        if (path.toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_PATH) {
            return false;
        }
        var ownerOnly = PosixFilePermissions.fromString(OWNER_ONLY);
        try {
            if (!Files.exists(path)) {
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                Files.createDirectories(path, PosixFilePermissions.asFileAttribute(ownerOnly));
            }
            var attributes = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return attributes.isDirectory() && attributes.permissions().equals(ownerOnly)
                    && attributes.owner().getName().equals(System.getProperty("user.name"));
        } catch (IOException | UnsupportedOperationException noPrivateDirectory) {
            return false;
        }
    }

    /** Returns the socket of an idle daemon. */
    public Path idleSocket(String keyAndTuning, long pid) {
        return path.resolve(keyAndTuning + "-" + pid);
    }

    /** Returns the socket for a daemon's first build. */
    public Path firstSocket(long pid) {
        return path.resolve("start-" + pid);
    }

    /** Returns the file of a daemon's standard output and error. */
    public Path log(long pid) {
        return path.resolve("log-" + pid);
    }

    /** Returns the file of the note on some tests. */
    Path note(String tests) {
        return path.resolve(NOTE + tests);
    }

    /** Returns the text of a note, unless it has expired. */
    static Optional<String> readNote(Path note) {
        try {
            return isRecent(note.toFile(), NOTE_LIFETIME)
                    ? Optional.of(Files.readString(note)).filter(text -> !text.isEmpty())
                    : Optional.empty();
        } catch (IOException deleted) {
            return Optional.empty();
        }
    }

    private static boolean isRecent(File file, Duration lifetime) {
        return file.lastModified() > System.currentTimeMillis() - lifetime.toMillis();
    }

    /** Returns the sockets of idle daemons, the latest first. */
    List<Path> idle() {
        var sockets = new ArrayList<File>();
        for (var file : files()) {
            if (file.getName().split("-", -1).length == 3) {
                sockets.add(file);
            }
        }
        if (sockets.size() > 1) {
            sockets.sort(Comparator.comparingLong(File::lastModified).reversed());
        }
        return sockets.stream().map(File::toPath).toList();
    }

    /** Returns the process ID in the name of a socket or a log. */
    static long pid(Path file) {
        String name = file.getFileName().toString();
        String digits = name.substring(name.lastIndexOf('-') + 1);
        return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : 0;
    }

    /** Ends all idle daemons but the latest ones, and deletes what killed daemons have left. Returns the number that it has ended. */
    public int keepOnly(int latest) {
        for (var file : files()) {
            if (file.getName().startsWith(NOTE) ? !isRecent(file, NOTE_LIFETIME)
                    : pid(file.toPath()) > 0 && ProcessHandle.of(pid(file.toPath())).isEmpty()) {
                file.delete();
            }
        }
        deleteUnusedMachines();
        return (int) idle().stream().skip(latest).filter(socket -> socket.toFile().delete()).count();
    }

    private void deleteUnusedMachines() {
        for (var machine : filesIn(path.toFile().getParentFile())) {
            if (!machine.equals(path.toFile()) && !isRecent(machine, MACHINE_LIFETIME)) {
                Stream.of(filesIn(machine)).forEach(File::delete);
                machine.delete();
            }
        }
    }

    /** Ends all idle daemons and deletes all notes. Returns the number of those daemons. */
    int stopAll() {
        Stream.of(files()).filter(file -> file.getName().startsWith(NOTE)).forEach(File::delete);
        return keepOnly(0);
    }

    private File[] files() {
        return filesIn(path.toFile());
    }

    private static File[] filesIn(File directory) {
        return Objects.requireNonNullElse(directory.listFiles(), new File[0]);
    }
}
