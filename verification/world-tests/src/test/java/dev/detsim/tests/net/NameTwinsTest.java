package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Names and addresses as the JDK reads them. */
class NameTwinsTest {
    @TwinTest(seeds = 3)
    void literals(Seen seen) {
        for (String text : new String[] {"127.1", "2130706433", "010.0.0.1", "0x7f.0.0.1", "1.2.3", "::1", "[::1]",
            "::ffff:1.2.3.4", "fe80::1", "1.2.3.4.5", "", "localhost"}) {
            seen.answer(text + " = " + of(() -> Arrays.toString(InetAddress.getAllByName(text))));
        }
        seen.answer(of(() -> InetAddress.getByName(null)));
        seen.answer(InetAddress.getLoopbackAddress());
    }

    @TwinTest(seeds = 3)
    void unknownNamesAreRemembered(Seen seen) {
        for (int i = 0; i < 3; i++) {
            seen.answer(of(() -> InetAddress.getByName("never.heard.of.invalid")));
        }
        seen.answer(new InetSocketAddress("never.heard.of.invalid", 1));
        seen.answer(new InetSocketAddress("localhost", 1));
        seen.answer(InetSocketAddress.createUnresolved("localhost", 1));
    }

    @TwinTest(seeds = 3)
    void theFileOfHostsKnowsLocalhost(Seen seen) throws IOException {
        try (Stream<String> lines = Files.lines(Path.of("/etc/hosts"))) {
            seen.answer(lines.map(line -> List.of(line.split("\\s+")))
                    .anyMatch(words -> words.getFirst().equals("127.0.0.1") && words.contains("localhost")));
        }
        seen.answer(Files.isRegularFile(Path.of("/etc/resolv.conf")));
    }

    @TwinTest(seeds = 3)
    void loopbackIsReachableAndHasAnInterface(Seen seen) throws IOException {
        seen.answer(InetAddress.getLoopbackAddress().isReachable(1000));
        NetworkInterface lo = NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
        seen.answer(lo.getName() + " " + lo.isLoopback() + lo.isUp() + lo.isPointToPoint() + lo.isVirtual()
                + lo.supportsMulticast());
        seen.answer(lo.subInterfaces().toList() + " " + lo.getSubInterfaces().hasMoreElements() + lo.getParent());
        seen.answer(NetworkInterface.getByName("nothing"));
        seen.answer(of(() -> InetAddress.getLoopbackAddress().isReachable(-1)));
    }
}
