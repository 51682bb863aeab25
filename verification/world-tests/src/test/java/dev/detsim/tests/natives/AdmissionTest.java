package dev.detsim.tests.natives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which native libraries are loaded in a world: those that {@code detsim.natives} names. */
@SuppressWarnings("restricted")
class AdmissionTest {
    private static final String PROPERTY = "detsim.natives";
    private static final String OWN = "dev.detsim.tests.natives.";
    private static final String LIBRARY = "/lib/x86_64-linux-gnu/libm.so.6";

    @AfterEach
    void nothingIsNamed() {
        System.clearProperty(PROPERTY);
    }

    static RunResult run(SimBody body) {
        return Worlds.run(RunOptions.of(1), body);
    }

    @Test
    void whatIsNotLetInIsNamedWithThePropertyThatDoes() {
        assertThat(run(sim -> assertThatThrownBy(() -> System.load(LIBRARY)).isInstanceOf(UnsatisfiedLinkError.class)
                .hasMessageContaining(LIBRARY).hasMessageContaining("-D" + PROPERTY + "=" + OWN + " "))
                .failure()).isEmpty();
    }

    /** The programs that use Netty follow this advice. */
    @Test
    void theOptionIsNotAdvisedForALibraryThatOpensSockets() {
        assertThat(run(sim -> System.loadLibrary("shaded_netty_transport_native_epoll_x86_64")).failure().orElseThrow())
                .hasMessageContaining("use Netty's NIO transport").hasMessageNotContaining(PROPERTY);
    }

    @Test
    void theOptionIsNotAdvisedForNettysNativeTls() {
        assertThat(run(sim -> System.loadLibrary("netty_tcnative_linux_x86_64")).failure().orElseThrow())
                .hasMessageContaining("use SslProvider.JDK").hasMessageNotContaining(PROPERTY);
    }

    @Test
    void whoIsNamedLoadsItsLibraryAndCallsIt() {
        System.setProperty(PROPERTY, OWN);
        RunResult first = run(sim -> loadAndCall());
        assertThat(first.failure()).isEmpty();
        assertThat(run(sim -> loadAndCall()).hash()).as("when it has been loaded").isEqualTo(first.hash());
    }

    private static void loadAndCall() throws Exception {
        System.load(LIBRARY);
        assertThat(lengthOf("hello")).isEqualTo(5);
        assertThatThrownBy(() -> System.load("/no/such.so")).isInstanceOf(UnsatisfiedLinkError.class)
                .hasMessage("Can't load library: /no/such.so");
    }

    private static long lengthOf(String text) throws Exception {
        Linker linker = Linker.nativeLinker();
        MethodHandle length = linker.downcallHandle(linker.defaultLookup().findOrThrow("strlen"),
                FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.ADDRESS));
        try (Arena arena = Arena.ofConfined()) {
            return (long) length.invokeExact(arena.allocateFrom(text));
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    /** Loaders ask them which file suits the machine, and can do without an answer. */
    @Test
    void programsAreMissingForWhoIsNamed() {
        System.setProperty(PROPERTY, OWN);
        assertThat(run(sim -> assertThatThrownBy(() -> new ProcessBuilder("ldd").start())
                .isInstanceOf(IOException.class).hasMessageContaining("No such file")).failure()).isEmpty();
    }

    @Tag("slow")
    @Test
    void aPackageThatIsNotThereStopsTheSimulation() throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-D" + PROPERTY + "=no.such.")).toList();
        ProcessResult ended = AnotherJvm.run(options, Loading.class, List.of());
        assertThat(ended.lines()).anySatisfy(
                line -> assertThat(line).contains(PROPERTY + " names [no.such.]: there is no such package"));
        assertThat(ended.status()).isNotZero();
    }

    /** Loads a library in a world. */
    static final class Loading {
        private Loading() {
        }

        public static void main(String[] args) {
            run(sim -> assertThatThrownBy(() -> System.load(LIBRARY))).failure().ifPresent(e -> {
                throw new IllegalStateException(e);
            });
        }
    }
}
