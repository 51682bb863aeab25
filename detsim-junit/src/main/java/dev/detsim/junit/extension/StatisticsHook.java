package dev.detsim.junit.extension;

import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Recording;
import java.lang.reflect.AnnotatedElement;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.Store;
import net.jqwik.api.statistics.StatisticsCollector;

/**
 * Hands a property's statistics to the sweep, and keeps jqwik from checking their coverage after a single try. After the sweep,
 * {@link CoverageCheck} checks the sums.
 */
public final class StatisticsHook implements AroundPropertyHook {
    private static final String COLLECTOR = "net.jqwik.engine.hooks.statistics.StatisticsCollectorImpl";

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public boolean appliesTo(Optional<AnnotatedElement> element) {
        return RunningTest.sim().isPresent();
    }

    /** Just inside jqwik's own hook for statistics, and outside {@code @AfterProperty}, which may add checks. */
    @Override
    public int aroundPropertyProximity() {
        return -49;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property)
            throws ClassNotFoundException {
        var result = property.execute();
        var type = Class.forName(COLLECTOR, false, result.getClass().getClassLoader());
        Map<String, StatisticsCollector> collectors =
                Store.<Map<String, StatisticsCollector>>get(Tuple.of(type, "collectors")).get();
        // The one try of an example is the whole property, so jqwik's own check is right.
        if (!collectors.isEmpty() && context.attributes().tries().filter(tries -> tries == 1).isEmpty()) {
            var statistics = statistics(collectors);
            var input = Worlds.tests().input().orElse(new Recording.Input("", "", Recording.Statistics.NONE));
            Worlds.tests().noteInput(new Recording.Input(input.sample(), input.text(), statistics));
            CoverageCheck.current().ifPresent(check -> check.evaluate(collectors, statistics));
            collectors.clear();
        }
        return result;
    }

    private static Recording.Statistics statistics(Map<String, StatisticsCollector> collectors) {
        var counts = new TreeMap<String, Integer>();
        collectors.forEach((label, collector) -> ((Map<?, ?>) JqwikInternals.call(collector, "getCounts"))
                .forEach((values, count) -> counts.merge(CollectedValues.encode(label, (List<?>) values),
                        (Integer) count, Integer::sum)));
        return new Recording.Statistics(counts, collectors.values().stream()
                .anyMatch(
                        collector -> !((Collection<?>) JqwikInternals.field(collector, "coverageCheckers")).isEmpty()));
    }
}
