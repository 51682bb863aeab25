package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.InputOrder;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.plan.PropertyRules;
import dev.detsim.runner.run.Tally;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.opentest4j.AssertionFailedError;

/**
 * Applies the {@link PropertyRules} to a sweep in which no seed has failed. Each try counts once, even if the sweep has more seeds than the
 * property has tries. A sweep with fewer seeds gets a warning where its tries cannot decide.
 */
final class PropertyJudge {
    /** Number of standard deviations by which the rejections of a partial sweep must exceed the limit to fail it. */
    private static final double MARGIN = 2;

    private final PropertyRules rules;
    private final BitSet tried = new BitSet();
    private final Map<String, Integer> statistics = new TreeMap<>();
    private OptionalLong seedWithChecks = OptionalLong.empty();
    private int rejected;

    /** Creates a judge that has seen no seed. */
    PropertyJudge(PropertyRules rules) {
        this.rules = rules;
    }

    /** Counts a seed of the sweep. */
    void add(RunResult run) {
        int position = Math.floorMod(run.seed(), rules.tries());
        if (tried.get(position)) {
            return;
        }
        tried.set(position);
        rejected += Tally.isAborted(run) ? 1 : 0;
        var collected = run.recording().input().map(Recording.Input::statistics).orElse(Recording.Statistics.NONE);
        collected.counts().forEach((values, count) -> statistics.merge(values, count, Integer::sum));
        if (collected.hasChecks() && seedWithChecks.isEmpty()) {
            seedWithChecks = OptionalLong.of(run.seed());
        }
    }

    /** Returns the reason why the property fails; empty if it does not. Passes what the sweep has left untested to {@code warnings}. */
    Optional<Throwable> failure(Consumer<String> warnings) {
        rules.order().flatMap(this::omitted).ifPresent(warnings);
        return discardFailure(warnings).or(() -> coverageFailure(warnings));
    }

    /** Edge cases that do not come first are mixed in at random, so the framework does not guarantee them either. */
    private Optional<String> omitted(InputOrder order) {
        int ran = tried.get(0, order.count()).cardinality();
        return order.first() > 0 || ran == order.count() ? Optional.empty()
                : Optional.of("%d of the property's %d %s were NOT RUN, because each seed runs one. %s".formatted(
                        order.count() - ran, order.count(),
                        order.source() == InputOrder.Source.LIST ? "inputs" : "edge cases", advice()));
    }

    /** A property with one try is an example, which a failed assumption only aborts. */
    private Optional<Throwable> discardFailure(Consumer<String> warnings) {
        int accepted = tried.cardinality() - rejected;
        if (rules.tries() == 1 || (accepted > 0 && rejected / accepted <= rules.maxDiscardRatio())) {
            return Optional.empty();
        }
        var message = """
                assumptions rejected [%d] of [%d] inputs: expected at most %d rejected inputs for each accepted one. \
                Generate valid inputs more often, or raise maxDiscardRatio.""".formatted(rejected, tried.cardinality(),
                rules.maxDiscardRatio());
        if (isComplete() || isClearlyExhausted()) {
            return Optional.of(new AssertionFailedError("the property is exhausted, because " + message));
        }
        warnings.accept(message + " " + advice());
        return Optional.empty();
    }

    /** The first inputs of a list are no random sample of it. The ratio is rounded down, so only the next whole number exceeds it. */
    private boolean isClearlyExhausted() {
        double limit = (rules.maxDiscardRatio() + 1.0) / (rules.maxDiscardRatio() + 2.0);
        double expected = limit * tried.cardinality();
        boolean hasTestedNothing = rejected == tried.cardinality() && rejected > rules.maxDiscardRatio() + 1L;
        return rules.order().filter(order -> order.first() == 0).isEmpty()
                && (hasTestedNothing || rejected > expected + MARGIN * Math.sqrt(expected * (1 - limit)));
    }

    private Optional<Throwable> coverageFailure(Consumer<String> warnings) {
        if (seedWithChecks.isEmpty()) {
            return Optional.empty();
        }
        if (!isComplete()) {
            warnings.accept("Statistics.coverage was NOT CHECKED, because only %d of %d tries have run. %s"
                    .formatted(tried.cardinality(), rules.tries(), advice()));
            return Optional.empty();
        }
        try {
            return rules.coverage().failure(seedWithChecks.getAsLong(), statistics);
        } catch (UnsupportedOperationException e) {
            warnings.accept("Statistics.coverage was NOT CHECKED, because " + e.getMessage());
            return Optional.empty();
        }
    }

    private boolean isComplete() {
        return tried.cardinality() == rules.tries();
    }

    private String advice() {
        return "To test the whole property, run %d consecutive seeds.".formatted(rules.tries());
    }
}
