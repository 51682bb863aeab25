package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.Subject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Another JVM is like this one, whatever has been set since this one has started; and it starts wherever temporary files are. */
@Tag("slow")
class ChildProcessesTest {
    private static final String SET = "jdk.detsim.set";
    private static final ClassLoader LOADER = ChildProcessesTest.class.getClassLoader();

    private static final class On {
    }

    private static final class Off {
    }

    /** Says what it sees. */
    record Look(Class<?> type) implements Subject {
        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            return sim -> {
                sim.count("on " + On.class.desiredAssertionStatus(), 1);
                sim.count("off " + Off.class.desiredAssertionStatus(), 1);
                sim.count("set " + System.getProperty(SET), 1);
                System.getProperties().stringPropertyNames().forEach(name -> sim.count(name, 1));
            };
        }
    }

    /** Needs what the other JVM does not have. */
    record Unknown(Class<?> type) implements Subject {
        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            throw new NoClassDefFoundError("org/acme/Engine");
        }
    }

    @BeforeEach
    void set() {
        LOADER.setClassAssertionStatus(On.class.getName(), true);
        LOADER.setClassAssertionStatus(Off.class.getName(), false);
        System.setProperty(SET, "later");
    }

    @AfterEach
    void clear() {
        System.clearProperty(SET);
    }

    /** Nothing is left behind, even if somebody kills both. */
    @Test
    void whatItWasStartedWithIsGoneOnceItRuns(@TempDir Path folder) throws ProcessDied {
        var look = new Look(ChildProcessesTest.class);
        var system = new Properties();
        system.putAll(System.getProperties());
        system.setProperty("java.io.tmpdir", folder.toString());
        try (var jvm = new ChildProcesses(system, ChildProcesses.Printed.NOWHERE).start(look.type(), Conditions.SAME)) {
            jvm.run(look, RunOptions.of(3));
            assertThat(folder).isEmptyDirectory();
        }
    }

    @Test
    void anotherJvmIsLikeThisOne(@TempDir Path folder) throws IOException, ProcessDied {
        var look = new Look(ChildProcessesTest.class);
        var system = new Properties();
        system.putAll(System.getProperties());
        system.setProperty("java.io.tmpdir", Files.createDirectory(folder.resolve("x".repeat(120))).toString());
        try (var jvm = new ChildProcesses(system, ChildProcesses.Printed.NOWHERE).start(look.type(), Conditions.SAME)) {
            var there = jvm.run(look, RunOptions.of(3));
            assertThat(there.failure()).isEmpty();
            assertThat(there.counters()).containsKeys("on true", "off false", "set later")
                    .isEqualTo(Worlds.run(RunOptions.of(3), look.body()).counters());
            assertThatIllegalStateException().as("no course of the seed")
                    .isThrownBy(() -> jvm.run(new Unknown(look.type()), RunOptions.of(3)))
                    .withMessageContaining("could not start in the forked JVM")
                    .withMessageContaining("org/acme/Engine");
        }
    }
}
