package dev.detsim.tests.races;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.ReflectionSupport.invokeMethod;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The race detector ignores the calls of a trusted line, so it must not confuse that line with another. */
class TrustedLinesTest {
    @Test
    void aLineWithTheSameHashCodeIsNotTrusted() throws ReflectiveOperationException {
        Class<?> type = Class.forName("java.lang.DetsimShadow");
        var constructor = type.getDeclaredConstructor(Object.class, int.class);
        constructor.setAccessible(true);
        Object shadow = constructor.newInstance(this, 0);
        var trust = type.getDeclaredMethod("trust", String.class);
        var trusts = type.getDeclaredMethod("trusts", String.class);
        assertThat("Aa.java:1").hasSameHashCodeAs("BB.java:1");

        invokeMethod(trust, shadow, "Aa.java:1");
        invokeMethod(trust, shadow, "Cart.java:2");

        assertThat(Stream.of("Aa.java:1", "Cart.java:2", "BB.java:1").map(line -> invokeMethod(trusts, shadow, line)))
                .containsExactly(true, true, false);
    }
}
