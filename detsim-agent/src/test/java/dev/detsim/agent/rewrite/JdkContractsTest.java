package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A method that the JDK has renamed would lose its contract silently. */
@NullMarked
class JdkContractsTest {
    @ParameterizedTest
    @MethodSource("dev.detsim.agent.rewrite.JdkContracts#entries")
    void theJdkDeclaresTheMethod(String entry) throws ClassNotFoundException {
        int dot = entry.indexOf('.');
        assertThat(Class.forName(entry.substring(0, dot).replace('/', '.'), false, null).getDeclaredMethods())
                .extracting(Method::getName).contains(entry.substring(dot + 1));
    }
}
