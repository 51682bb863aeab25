package dev.detsim.runner.jvm.launch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What a child JVM would inherit from this process, beside its environment. Only Linux tells all of it. */
final class ProcessState {
    private static final Path SELF = Path.of("/proc/self");
    /** The lines of {@code /proc/self/status} that decide what a process may do. */
    private static final Set<String> PRIVILEGES =
            Set.of("Uid", "Gid", "Groups", "CapEff", "CapBnd", "NoNewPrivs", "Seccomp", "Seccomp_filters");

    private ProcessState() {
    }

    /** Returns what a daemon cannot change: its processors, resource limits, groups, privileges, root directory and namespaces. */
    static List<String> inherited() {
        var lines = new ArrayList<>(List.of(String.valueOf(Runtime.getRuntime().availableProcessors()),
                text(SELF.resolve("limits"))));
        for (String line : text(SELF.resolve("status")).split("\n", -1)) {
            if (PRIVILEGES.contains(line.substring(0, Math.max(0, line.indexOf(':'))))) {
                lines.add(line);
            }
        }
        for (String link : List.of("root", "ns/mnt", "ns/net", "ns/user", "ns/uts", "ns/ipc")) {
            lines.add(target(SELF.resolve(link)));
        }
        return lines;
    }

    /** Identifies the processes that can see each other: those of one running kernel and one PID namespace. */
    static String machine() {
        String boot = text(Path.of("/proc/sys/kernel/random/boot_id"));
        return boot.isEmpty() ? String.valueOf(ProcessHandle.of(1).flatMap(init -> init.info().startInstant()))
                : boot + target(SELF.resolve("ns/pid"));
    }

    /** Returns the umask, which a new directory in {@code scratch} shows on every system. */
    static int umask(Path scratch) throws IOException {
        var probe = Files.createDirectories(scratch.resolve("umask-" + ProcessHandle.current().pid()));
        try {
            var granted = Files.getPosixFilePermissions(probe);
            int mask = 0;
            for (var permission : PosixFilePermission.values()) { // They are in the order of their bits.
                mask = 2 * mask + (granted.contains(permission) ? 0 : 1);
            }
            return mask;
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException otherSystem) {
            return "";
        }
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException otherSystem) {
            return "";
        }
    }
}
