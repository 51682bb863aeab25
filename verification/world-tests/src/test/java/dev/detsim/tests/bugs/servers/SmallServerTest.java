package dev.detsim.tests.bugs.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.bugs.Hunt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Mistakes are found within 200 seeds. Right versions pass: a few seeds with each build, a thousand in the full proof. */
class SmallServerTest {
    static Stream<SmallServer> all() {
        return SmallServer.ALL.stream();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("all")
    void isFound(SmallServer server) {
        assertThat(new Hunt(server.name(), server.wrongWorld()).finds(200)).isTrue();
    }

    /** Two clients at once, between the look at a map and the write into it: some 8 of 100 real tries fail. */
    @Test
    void theLeaseIsGivenTwiceUnderSomeOfAHundredSeeds() {
        SmallServer lease = SmallServer.ALL.getFirst();
        assertThat(new Hunt(lease.name(), lease.wrongWorld()).finds(100)).isTrue();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("all")
    void theRightVersionPasses(SmallServer server) {
        assertThat(new Hunt(server.name(), server.rightWorld()).failing(50)).isEmpty();
    }

    @LongTest(quickForm = "theRightVersionPasses")
    @ParameterizedTest
    @MethodSource("all")
    void theRightVersionPassesAThousandSeeds(SmallServer server) {
        assertThat(new Hunt(server.name(), server.rightWorld()).failing(1000)).isEmpty();
    }
}
