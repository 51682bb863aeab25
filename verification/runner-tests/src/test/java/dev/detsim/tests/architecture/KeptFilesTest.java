package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.OptionValues;
import dev.detsim.runner.common.plugin.StoredOptions;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that users kept, written when each format was new: they open for ever, and are never changed. */
class KeptFilesTest {
    private static final Path FILES = Path.of("src/test/resources/kept/format-1");
    private static final Path PLAN = FILES.resolve("plan.txt");

    @TempDir
    private Path directory;

    @Test
    void planOpensWhole() throws IOException {
        var plan = PlanText.parse(Files.readString(PLAN));
        assertThat(plan.seed()).isEqualTo(4);
        assertThat(plan.test()).isEqualTo("com.example.StoreTest.answers");
        assertThat(plan.timeLimit()).isEqualTo(Duration.ofMinutes(10));
        assertThat(plan.disks()).isPresent();
        assertThat(plan.faults().orElseThrow()).hasSize(lines("fault ")).extracting(FaultEvent::kind)
                .contains(FaultKind.KILL, FaultKind.PAUSE, FaultKind.PARTITION, FaultKind.PARTITION_ONE_WAY,
                        FaultKind.SLOW_LINK, FaultKind.LOSS, FaultKind.BRIDGE, FaultKind.MAJORITIES_RING,
                        FaultKind.HOLD, FaultKind.REORDERING, FaultKind.CORRUPTION, FaultKind.BANDWIDTH,
                        FaultKind.POWER_OFF, FaultKind.CLOCK_JUMP, FaultKind.DISK_STALL, FaultKind.DISK_ERROR);
        assertThat(plan.threads().switches()).isPresent();
        assertThat(plan.threads().speeds()).hasSize(lines("speed "));
        assertThat(plan.threads().holdUps().orElseThrow()).hasSize(lines("hold-up "));
        assertThat(plan.threads().turns().orElseThrow()).hasSize(lines("turn "));
    }

    @Test
    void planRuns() throws IOException {
        var counters = Simulator.plan(PLAN).run(KeptFilesTest::waitUnderFaults).counters();
        for (var kind : List.of("kill", "slow-link", "loss", "majorities-ring", "disk-error")) {
            assertThat(counters).containsEntry("drawn." + kind, (long) lines("fault " + kind + " "));
        }
    }

    private static void waitUnderFaults(Sim sim) throws InterruptedException {
        var nodes = sim.nodes("n", 4);
        nodes.forEach(node -> node.main(() -> Thread.sleep(Duration.ofMinutes(1))).start());
        sim.faults(Faults.swarm().quorum(1), nodes);
        Thread.sleep(Duration.ofSeconds(5));
    }

    private static int lines(String beginning) throws IOException {
        return (int) Files.readAllLines(PLAN).stream().filter(line -> line.startsWith(beginning)).count();
    }

    @Test
    void propertiesMeanTheSame() throws IOException {
        var knobs = knobs(FILES.resolve("junit-platform.properties"));
        assertThat(knobs.mistakes()).isEmpty();
        assertThat(knobs.nameErrors()).isEmpty();
        assertThat(knobs.settings()).hasSize(23);
        assertThat(Stream.of(Knob.HUNT, Knob.TIME_LIMIT, Knob.WATCHDOG, Knob.PROGRESS).map(knobs::duration))
                .containsExactly(Optional.of(Duration.ofMinutes(10)), Optional.of(Duration.ofHours(2)),
                        Optional.of(Duration.ofMillis(1500)), Optional.of(Duration.ZERO));
        assertThat(knobs.number(Knob.SEED)).isEqualTo(OptionalLong.of(Long.MIN_VALUE));
        assertThat(knobs.count(Knob.SEEDS)).isEqualTo(OptionalInt.of(1000));
        assertThat(knobs.share(Knob.CHECK)).isEqualTo(OptionalDouble.of(0.1));
        assertThat(knobs.randomBase()).isTrue();
        assertThat(knobs.isOn(Knob.STRICT)).isTrue();
        assertThat(knobs.isOn(Knob.PER_METHOD)).isFalse();
    }

    private static Knobs knobs(Path file) throws IOException {
        var properties = new Properties();
        properties.load(new StringReader(Files.readString(file)));
        var options = StoredOptions.upgrade(OptionValues.texts(properties));
        return Knobs.read(new KnobSource(key -> Optional.ofNullable(options.get(key)), options.keySet(), Map.of()));
    }

    @Test
    void exampleCompiles() throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var messages = new StringWriter();
        try (var files = compiler.getStandardFileManager(null, null, null);
                var sources = Files.list(FILES.resolve("example"))) {
            var options = List.of("-proc:none", "-d", directory.toString());
            var task = compiler.getTask(messages, files, null, options, null,
                    files.getJavaFileObjectsFromPaths(sources.toList()));
            assertThat(task.call()).as(messages.toString()).isTrue();
        }
    }
}
