package dev.detsim.net.jdk;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The file that the calling process names with {@code jdk.net.hosts.file}. Like the JDK, this class reads it for each lookup. */
final class HostsFile {
    private HostsFile() {
    }

    private record Entry(InetAddress address, List<String> names) {
    }

    /** Returns the addresses of a name, in the order of the file. */
    static List<InetAddress> addresses(String name) {
        return entries().filter(entry -> entry.names.stream().anyMatch(name::equalsIgnoreCase)).map(Entry::address)
                .toList();
    }

    /** Returns the first name of an address. */
    static Optional<String> name(InetAddress address) {
        return entries().filter(entry -> entry.address.equals(address)).map(entry -> entry.names.getFirst())
                .findFirst();
    }

    private static Stream<Entry> entries() {
        String file = System.getProperty("jdk.net.hosts.file");
        try {
            return file == null ? Stream.empty()
                    : new String(Files.readAllBytes(Path.of(file)), StandardCharsets.UTF_8).lines()
                            .flatMap(HostsFile::entry);
        } catch (IOException absent) {
            return Stream.empty();
        }
    }

    private static Stream<Entry> entry(String line) {
        List<String> words = List.of(line.replaceFirst("#.*", "").strip().split("\\s+"));
        InetAddress address = words.size() < 2 ? null : HostNames.parsed(words.getFirst());
        return address == null ? Stream.empty() : Stream.of(new Entry(address, words.subList(1, words.size())));
    }
}
