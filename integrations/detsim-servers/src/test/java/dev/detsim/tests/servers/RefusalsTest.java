package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.servers.NativeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the tracer cannot simulate fails the run, even if the program and the test ignore errors. */
@Machine.Traces
class RefusalsTest {
    private static void assertRefused(String message, String program, String... arguments) {
        RunResult run = Simulator.seed(0).result(sim -> {
            sim.allowUncaught(Throwable.class);
            Machine.run(sim, sim.node("server"), program, arguments);
        });
        assertThat(run.failure().orElseThrow()).isInstanceOf(EscapeError.class).hasMessageContainingAll("[server]",
                message);
    }

    @Test
    void anUnknownSystemCall() throws Exception {
        assertRefused("the system call [sched_rr_get_interval]", Machine.probe(), "unknown_call");
    }

    /** No command line can hold a NUL character. */
    @Test
    void aTracerThatCannotStart() {
        assertRefused("tracer does not start", "true", "\0");
    }

    /** The address is reserved for documentation, and the traced program has no real IP socket. */
    @Test
    void anAddressOutsideTheSimulation() throws Exception {
        assertRefused("a connection to [192.0.2.1:7000]", Machine.probe(), "floods", "192.0.2.1");
        assertRefused("the address [192.0.2.1:0]", Machine.probe(), "binds", "192.0.2.1", "tcp");
        assertRefused("the UDP port", Machine.probe(), "binds", "127.0.0.1", "udp");
    }

    @ParameterizedTest
    @ValueSource(strings = {"echo >$0/new", "echo >>$0/old", "rm $0/old", "mkdir $0/new", "mv $0/old .",
        "chmod 0 $0/old", "cd $0; touch new",
        "ln -s $0 link; echo >link/old", "ln -s $0/new link; echo >link", "ln $0/old link", "echo >../new",
        "echo 3<$0/old >/dev/fd/3"})
    void aWriteOutsideTheDirectory(String script, @TempDir Path outside) throws IOException {
        Path old = Files.writeString(outside.resolve("old"), "kept");
        assertRefused("outside the server's directory", "sh", "-c", script + "; true", outside.toString());
        assertThat(outside.toFile().list()).containsExactly("old");
        assertThat(old).hasContent("kept");
    }

    @Test
    void otherProcessesDoNotExist() {
        assertThat(Machine.simulated(0, "sh", "-c", "kill -0 $0 || test -e /proc/$0 || echo absent",
                Long.toString(ProcessHandle.current().pid()))).endsWith("absent\n");
    }

    @Test
    void badInputIsNamed() {
        assertThatThrownBy(() -> Machine.simulated(0, "no-such-server"))
                .hasMessageContainingAll("[no-such-server] was not found", "detsim.servers");
        assertThatThrownBy(() -> NativeServer.command("sh").file("../x", "")).hasMessageContaining("[../x]");
        assertThatThrownBy(() -> NativeServer.command("sh").file("/x", "")).hasMessageContaining("[/x]");
        assertThatThrownBy(() -> NativeServer.command("sh").variable("a=b", "")).hasMessageContaining("[a=b]");
    }
}
