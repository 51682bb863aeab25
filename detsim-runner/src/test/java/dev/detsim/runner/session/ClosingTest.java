package dev.detsim.runner.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Ordinary;
import dev.detsim.runner.ReplaysAt;
import dev.detsim.runner.output.table.ClosingTable;
import dev.detsim.runner.plan.Surroundings;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClosingTest {
    @Test
    void aJvmThatIsKilledLeavesItsTableSoFar(@TempDir Path folder) {
        var real = Surroundings.real(ClosingTest.class);
        var silent = new PrintStream(OutputStream.nullOutputStream());
        var around = new Surroundings(real.runner(), real.jvms(), real.clocks(),
                new Surroundings.Console(silent, silent), Map.of(), new Properties(), real.start(),
                new ReplaysAt(folder.resolve("script")));
        var closing = new Closing(around, around.settings(around.options()));
        var subject = new Ordinary(ClosingTest.class);

        closing.add(subject);
        assertThat(folder.resolve(ClosingTable.FILE)).content().contains("the run has not finished");

        closing.close();
        assertThat(folder.resolve(ClosingTable.FILE)).content().contains("0 failed").doesNotContain("not finished");
    }
}
