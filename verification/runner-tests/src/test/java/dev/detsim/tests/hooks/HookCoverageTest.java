package dev.detsim.tests.hooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnJre;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.JRE;
import org.junit.jupiter.api.condition.OS;

/** Fails if the tests in {@code selection.txt} leave a rewrite rule or a hook method unexecuted that {@code exemptions.txt} does not list. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@EnabledOnJre(JRE.JAVA_25)
class HookCoverageTest {
    private static final Path DIRECTORY = Path.of("target", "hook-coverage");
    private static final Path LISTS = Path.of("src/test/resources/dev/detsim/tests/hooks");

    @Test
    void everyRuleAndHookRunsInAWorld() throws Exception {
        MeasuringAgent agent = new MeasuringAgent(AgentFiles.read(), DIRECTORY);

        run(agent, SelectedTests.class, lines("selection.txt"));

        List<Execution> executions = agent.executions();
        Files.write(DIRECTORY.resolve("executions.txt"), executions.stream().map(Execution::toString).toList());
        List<String> violations =
                Exemption.violations(lines("exemptions.txt").stream().map(Exemption::parse).toList(), executions);
        assertThat(violations).withFailMessage("%s%nAdd a test to selection.txt, or a reason to exemptions.txt, in %s",
                String.join("\n", violations), LISTS).isEmpty();
    }

    @Test
    void probesRecordOnlyWhatAWorldExecutesAndKeepItsTraceHash() throws Exception {
        MeasuringAgent agent = new MeasuringAgent(AgentFiles.read(), DIRECTORY);

        assertThat(run(agent, TwoRulesWithOneHook.class, List.of())).contains(TwoRulesWithOneHook.hash());

        assertThat(agent.executions()).filteredOn(execution -> execution.name().endsWith(" mathRandom"))
                .containsExactly(
                        new Execution("random.txt entry java/lang/Math.random()D mathRandom", true, true),
                        new Execution("random.txt entry java/lang/StrictMath.random()D mathRandom", false, false));
    }

    private static List<String> run(MeasuringAgent agent, Class<?> main, List<String> arguments) throws Exception {
        List<String> options = new ArrayList<>(agent.jvmOptions());
        options.addAll(List.of("-ea", "-Xmx2g", "-Dtwin.once=true"));
        Stream.of("--add-opens", "-Ddetsim.share").flatMap(AnotherJvm::own).forEach(options::add);
        // In the user's cache, the files of this agent would evict those of the original.
        return AnotherJvm.of(main, arguments).options(options).limit(Duration.ofMinutes(30))
                .environment(Map.of("DETSIM_AGENT_CACHE", DIRECTORY.resolve("cache").toAbsolutePath().toString())).run()
                .succeeded();
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(LISTS.resolve(file)).stream().filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
    }

    /** Calls {@code Math.random} in a world, and {@code StrictMath.random} outside. */
    static final class TwoRulesWithOneHook {
        private TwoRulesWithOneHook() {
        }

        public static void main(String[] args) {
            System.out.println(StrictMath.random());
            System.out.println(hash());
        }

        static String hash() {
            return "hash " + Simulator.seed(1).result(_ -> Files.writeString(Path.of("sum"),
                    "sum " + IntStream.range(0, 20).parallel().mapToDouble(_ -> Math.random()).sum())).hash();
        }
    }
}
