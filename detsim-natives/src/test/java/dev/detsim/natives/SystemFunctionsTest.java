package dev.detsim.natives;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of how the symbols that a native library imports are linked. */
class SystemFunctionsTest {
    @Test
    void pureFunctionsKeepTheirRealImplementation() {
        assertThat(SystemFunctions.address("memcpy")).isZero();
        assertThat(SystemFunctions.address("strlen")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"open64, PathFunctions.open", "close, FileFunctions.close", "__xstat64, PathFunctions.xstat",
        "pthread_mutex_lock, MutexFunctions.pthreadMutexLock", "clock_gettime, TimeFunctions.clockGettime",
        "time, TimeFunctions.time"})
    void systemFunctionsAreLinkedToTheirSimulation(String symbol, String expected) {
        assertThat(SystemFunctions.implementation(symbol)
                .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName())).contains(expected);
        assertThat(SystemFunctions.address(symbol)).isNotZero();
    }

    @Test
    void eachSymbolKeepsItsOwnAddress() {
        assertThat(SystemFunctions.address("open64")).isEqualTo(SystemFunctions.address("open64"))
                .isNotEqualTo(SystemFunctions.address("close"));
    }

    /** Address 0 would let the library call the real function. */
    @Test
    void anUnknownSymbolHasNoSimulationButIsStillIntercepted() {
        assertThat(SystemFunctions.implementation("no_such_function")).isEmpty();
        assertThat(SystemFunctions.address("no_such_function")).isNotZero();
    }

    @Test
    void anImportIsUnexpectedOnlyIfNoTestedLibraryHasIt() {
        assertThat(Stream.of("memcpy", "open64", "fork", "qsort_r", "__cxa_thread_atexit", "prctl", "_exit",
                "pthread_rwlock_tryrdlock", "io_uring_setup").filter(SystemFunctions::isUnexpected))
                .containsExactly("io_uring_setup");
    }
}
