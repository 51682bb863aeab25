package dev.detsim.fs.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.fs.model.HostEntry;
import dev.detsim.fs.model.HostTree;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The real machine's files, but for those in which libraries look for hosts without asking the JDK, as Netty's DNS client does.
 * The machine's own do not know the nodes, and differ from machine to machine.
 *
 * @param tree  the real machine's files
 * @param world knows the hosts
 * @param host  whose disk it is
 */
record NamesInFiles(HostTree tree, DriverContext world, Host host) implements HostTree {
    private static final String DIRECTORY = "/etc";
    /** Where Windows has it, below a directory that programs ask the environment for, with letters of any size. */
    private static final String ON_WINDOWS = "/system32/drivers/etc/hosts";
    /** Nodes see these as directories, so that their paths are the same as on Linux. */
    private static final List<String> LINKS_ON_MACOS = List.of(DIRECTORY, "/var");
    /** The default of {@code java.io.tmpdir}, which nodes have even if the machine has not. */
    private static final String TMP = "tmp";
    private static final List<String> NAMES = List.of("hostname", "hosts", "resolv.conf");

    /** What such a file says, else null. New hosts come last: bytes that were read before stay where they were. */
    private byte @Nullable [] bytes(String path) {
        boolean isOnWindows =
                path.regionMatches(true, path.length() - ON_WINDOWS.length(), ON_WINDOWS, 0, ON_WINDOWS.length());
        String text = switch (isOnWindows ? "/etc/hosts" : path) {
            case "/etc/hostname" -> host.name() + "\n";
            case "/etc/hosts" -> world.hosts().stream()
                    .map(each -> each.address().getHostAddress() + " " + each.name() + "\n")
                    .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
            // Where nobody answers, unless the test has a name server.
            case "/etc/resolv.conf" -> "nameserver 127.0.0.1\n";
            default -> null;
        };
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public @Nullable HostEntry look(String path) {
        byte[] own = bytes(path);
        HostEntry entry = own == null ? tree.look(path) : new HostEntry.HostFile(own.length, false);
        boolean isLinkOnMacos = entry instanceof HostEntry.HostLink && LINKS_ON_MACOS.contains(path);
        return isLinkOnMacos || path.equals("/" + TMP) ? HostEntry.DIRECTORY : entry;
    }

    @Override
    public String @Nullable [] list(String path) {
        String[] names = tree.list(path);
        List<String> added = path.equals(DIRECTORY) ? NAMES : path.equals("/") ? List.of(TMP) : List.of();
        return names == null || added.isEmpty()
                ? names : Stream.concat(Arrays.stream(names), added.stream()).distinct().toArray(String[]::new);
    }

    @Override
    public int read(String path, long position, byte[] to, int length) {
        byte[] own = bytes(path);
        if (own == null) {
            return tree.read(path, position, to, length);
        }
        int count = Math.clamp(own.length - position, 0, length);
        System.arraycopy(own, (int) position, to, 0, count);
        return count;
    }

    @Override
    public boolean hasExactNames() {
        return tree.hasExactNames();
    }

    @Override
    public Comparator<String> order() {
        return tree.order();
    }
}
