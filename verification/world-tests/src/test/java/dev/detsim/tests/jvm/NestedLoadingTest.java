package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JVM does not ask an agent about a class that is first needed within this agent's transformer. */
@Tag("slow")
class NestedLoadingTest {
    @Test
    void aClassThatIsFirstNeededWhileAnotherIsRewrittenIsRewritten() throws Exception {
        assertThat(AnotherJvm.run(AnotherJvm.agent().toList(), NestedLoading.class, List.of()).succeeded())
                .containsExactly("class java.rmi.server.UID of the world: true");
    }
}
