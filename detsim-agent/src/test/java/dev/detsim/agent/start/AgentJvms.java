package dev.detsim.agent.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;

/** JVMs that have only this module's test classes, with or without the agent's jar. */
final class AgentJvms {
    static final Path JAR = Path.of("target", "detsim-agent.jar").toAbsolutePath();

    private AgentJvms() {
    }

    static AnotherJvm plainJvm(Class<?> main, String... arguments) {
        return AnotherJvm.of(main, arguments).classPath(Path.of("target", "test-classes").toAbsolutePath().toString())
                .limit(Duration.ofMinutes(3));
    }

    /** Returns a JVM whose agent starts at once, although detsim's API is not on the class path. */
    static AnotherJvm jvm(Class<?> main, String agentArguments) {
        return waitingJvm(main, agentArguments.isEmpty() ? "statics=off" : "statics=off," + agentArguments);
    }

    static AnotherJvm waitingJvm(Class<?> main, String agentArguments) {
        return plainJvm(main).options("-javaagent:" + JAR + "=" + agentArguments);
    }

    static void assertEnds(ProcessResult result, int status, String output) {
        assertThat(result.output()).isEqualTo(output);
        assertThat(result.status()).isEqualTo(status);
    }
}
