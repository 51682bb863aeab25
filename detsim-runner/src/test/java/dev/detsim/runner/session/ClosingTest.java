package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.plan.Surroundings;
import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.sweep.Subject;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosingTest {
    private record PlainClass(Class<?> type) implements Subject {
        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            return _ -> {};
        }

        @Override
        public boolean isOrdinary() {
            return true;
        }
    }

    private record Folder(Path folder) implements Replays {
        @Override
        public Optional<Path> leave(Subject test, long seed, List<String> settings) {
            return Optional.empty();
        }

        @Override
        public Optional<Path> path(Subject test, long seed) {
            return Optional.of(folder.resolve("script"));
        }
    }

    @Test
    void aJvmThatIsKilledLeavesItsTableSoFar(@TempDir Path folder) {
        var real = Surroundings.real(ClosingTest.class);
        var silent = new PrintStream(OutputStream.nullOutputStream());
        var around = new Surroundings(real.runner(), real.jvms(), real.clocks(),
                new Surroundings.Console(silent, silent), Map.of(), new Properties(), real.start(), new Folder(folder));
        var closing = new Closing(around, around.settings(around.options()));
        var subject = new PlainClass(ClosingTest.class);

        closing.add(subject);
        assertThat(folder.resolve(ClosingTable.FILE)).content().contains("the run has not finished");

        closing.close();
        assertThat(folder.resolve(ClosingTable.FILE)).content().contains("0 failed").doesNotContain("not finished");
    }
}
