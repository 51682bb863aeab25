package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Which classes check their assertions, as their loader sees it. */
class AssertionStatusTest {
    private static final class Loader extends ClassLoader {
        Loader() {
            super(null);
        }
    }

    /** Surefire switches them on inside of this JVM, which a new loader does not know. */
    @Test
    void isThatOfTheJvmUntilTheLoaderIsTold() {
        var told = new Loader();
        told.setClassAssertionStatus("lib.Map", true);
        assertThat(AssertionStatus.of(new Loader()).usual()).isEqualTo(AssertionStatus.of(told).usual());
        told.setDefaultAssertionStatus(false);
        assertThat(AssertionStatus.of(told)).hasToString("off,lib.Map");
    }

    @Test
    void anotherLoaderIsToldAll() {
        var one = new Loader();
        one.setDefaultAssertionStatus(true);
        one.setPackageAssertionStatus("lib.old", false);
        one.setPackageAssertionStatus(null, false);
        one.setClassAssertionStatus("lib.old.Set$Node", true);
        var other = new Loader();
        other.setClassAssertionStatus("lib.Map", false);
        AssertionStatus.of(one).tell(other);
        assertThat(AssertionStatus.of(other)).isEqualTo(AssertionStatus.of(one))
                .hasToString("on,-...,-lib.old...,lib.old.Set$Node")
                .isEqualTo(AssertionStatus.parse("on,-...,-lib.old...,lib.old.Set$Node"));
    }
}
