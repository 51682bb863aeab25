package dev.detsim.tests.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.servers.Machine;
import java.io.IOException;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Compiles and runs the manual's examples. Surefire excludes them, because they cannot skip themselves if their server is missing. */
class ExampleOnJava17Test {
    @Test
    void theManualsExamplesCompile(@TempDir Path classes) {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-d",
                classes.toString(),
                "src/test/java/dev/detsim/tests/services/ReplicaTest.java",
                "src/test/java/dev/detsim/tests/services/RedisClusterTest.java",
                "src/test/java/dev/detsim/tests/services/EtcdTest.java")).isZero();
    }

    @Machine.Traces
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"ReplicaTest, redis-server", "RedisClusterTest, redis-server", "EtcdTest, etcd"})
    void anExamplePasses(String example, String program) throws IOException {
        Machine.require(program);
        var listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(LauncherDiscoveryRequestBuilder.request().configurationParameter("detsim.races", "off")
                        .selectors(DiscoverySelectors.selectClass(getClass().getPackageName() + "." + example)).build(),
                        listener);
        assertThat(listener.getSummary().getFailures()).map(failure -> failure.getException().toString()).isEmpty();
        assertThat(listener.getSummary().getTestsSucceededCount()).isPositive();
    }
}
