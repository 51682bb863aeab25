package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

class RelayedThrowableTest {
    private static Throwable relayed(Throwable thrown) throws IOException {
        var bytes = new ByteArrayOutputStream();
        new HostMessage.Done(List.of(), List.of(), RelayedThrowable.of(thrown)).writeTo(bytes);
        var done = (HostMessage.Done) HostMessage.readFrom(new ByteArrayInputStream(bytes.toByteArray())).orElseThrow();
        return Objects.requireNonNull(done.failure()).toThrowable();
    }

    @Test
    void anAssertionKeepsItsValuesAndItsCause() throws IOException {
        var original = new AssertionFailedError("differ", 1, 2, new IOException("disk"));
        var copy = (AssertionFailedError) relayed(original);

        assertThat(copy).hasMessage("differ").hasToString(original.toString()).cause()
                .hasToString("java.io.IOException: disk");
        assertThat(List.of(copy.getExpected().getValue(), copy.getActual().getValue())).containsExactly("1", "2");
        assertThat(copy.getStackTrace()).isEqualTo(original.getStackTrace());
    }

    @Test
    void abortedTestsAndErrorsStayApart() throws IOException {
        assertThat(relayed(new TestAbortedException("later"))).isInstanceOf(TestAbortedException.class)
                .hasMessage("later");
        assertThat(relayed(new IllegalStateException("bad"))).isNotInstanceOfAny(AssertionError.class,
                TestAbortedException.class);
    }

    @Test
    void aCycleOfCausesEnds() throws IOException {
        var first = new IOException("first");
        first.initCause(new IOException("second", first));

        assertThat(relayed(first)).cause().hasMessage("second");
    }
}
