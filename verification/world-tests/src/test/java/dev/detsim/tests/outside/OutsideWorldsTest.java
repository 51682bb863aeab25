package dev.detsim.tests.outside;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Watch;
import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares what a program observes without the agent with what it observes with the agent, outside any world. */
@Tag("slow")
class OutsideWorldsTest {
    /** The scenarios whose differences {@code docs/reference/limitations.md} describes. */
    private static final List<String> DOCUMENTED = List.of("classLoader", "nullLock", "nullReceiverOfRedirectedCall",
            "nullStaticField", "stackOfMethodReference");

    @Test
    void onlyTheDocumentedObservationsDiffer() throws Exception {
        assertThat(differences(Observations.class)).containsOnlyKeys(DOCUMENTED);
    }

    /** The hooks that a failure report inserts stay in the classes. */
    @Test
    void tracingAddsNoDifference() throws Exception {
        assertThat(differences(AfterTracing.class)).containsOnlyKeys(DOCUMENTED);
    }

    @Test
    void raceDetectionAddsNoDifference() throws Exception {
        assertThat(differences(Observations.class, "-Ddev.detsim.seesRaces=true")).containsOnlyKeys(DOCUMENTED);
    }

    /** Returns the lines that only the JVM with the agent prints, by scenario. */
    private static Map<String, String> differences(Class<?> main, String... options) throws Exception {
        List<String> without = observe(Observations.class, Stream.empty());
        List<String> with = observe(main, Stream.concat(AnotherJvm.agent(), Stream.of(options)));
        assertThat(without).contains("keyOfWeakMap => true").noneMatch(line -> line.endsWith("=> false"))
                .hasSameSizeAs(with);
        return with.stream().filter(line -> !without.contains(line))
                .collect(Collectors.toMap(line -> line.split(" ")[0], line -> line));
    }

    private static List<String> observe(Class<?> main, Stream<String> options) throws Exception {
        return AnotherJvm.run(options.toList(), main, List.of()).succeeded().stream()
                .filter(line -> line.contains(" => ")).toList();
    }

    static final class AfterTracing {
        private AfterTracing() {
        }

        public static void main(String[] args) throws IllegalAccessException {
            Watch watch =
                    new Watch(List.of(Reachability.class.getName() + ".cached", Exceptions.class.getName() + ".noList"),
                            List.of());
            Worlds.run(RunOptions.of(1).recorded(RecordingPlan.WHOLE.watching(watch.tracing(List.of()))),
                    _ -> new Reachability().onlyArgument());
            Observations.main(args);
        }
    }
}
