package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.statics.audit.Audited;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Nothing that processes share of any of the libraries can be changed, after all works have run in two of them. */
class StaticsAuditTest {
    private static final int CLASSES_AT_LEAST = 15_000;

    @Test
    void nothingMutableOfJacksonIsShared() throws Exception {
        Audited audited = audit("jackson-");

        assertThat(audited.findings()).isEmpty();
        assertThat(audited.figure("objects")).isPositive();
        assertThat(audited.failedHereOnly()).isEmpty();
    }

    private static Audited audit(String argument) throws Exception {
        return Audited.run(Stream.of("-Ddetsim.share=", "--sun-misc-unsafe").flatMap(AnotherJvm::own).toList(),
                List.of(argument));
    }

    @LongTest(quickForm = "nothingMutableOfJacksonIsShared")
    @Test
    void nothingMutableIsShared() throws Exception {
        Audited audited = audit("after=" + Digests.class.getName());
        System.out.println(audited.figures());
        // The agent's share list names this class on purpose: H2 only reads the array.
        assertThat(audited.findings()).singleElement().asString().startsWith("MUTABLE org.h2.command.Token.TOKENS ");
        assertThat(audited.figure("classes")).isGreaterThan(CLASSES_AT_LEAST);
        assertThat(audited.figure("arrays")).isPositive();
        assertThat(audited.failedHereOnly()).isEmpty();
    }
}
