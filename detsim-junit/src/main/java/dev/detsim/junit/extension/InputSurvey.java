package dev.detsim.junit.extension;

import dev.detsim.core.plan.InputOrder;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PropertyAttributes;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import org.jspecify.annotations.Nullable;

/** Finds out which inputs jqwik gives a property. In the survey's world, jqwik generates all of them, and {@link SampleHook} runs none. */
public final class InputSurvey {
    private static final ThreadLocal<InputSurvey> CURRENT = new ThreadLocal<>();
    private static final int DEFAULT_MAX_DISCARD_RATIO = 5;

    private final Map<String, String> parameters;
    private @Nullable Inputs inputs;
    private @Nullable Throwable failure;

    /**
     * The inputs and limits of a property.
     *
     * @param tries         the number of inputs
     * @param declaredTries the value of {@code tries} that the user has set; empty for an example
     * @param order         the assignment of fixed inputs to seeds; empty if all inputs are random
     */
    public record Inputs(int tries, Optional<Integer> declaredTries, Optional<InputOrder> order, int maxDiscardRatio,
            boolean isShrunk) {
    }

    /** Creates a survey for a project with these configuration parameters. */
    public InputSurvey(Map<String, String> parameters) {
        this.parameters = parameters;
    }

    /** Turns the property that the calling thread runs next into this survey. */
    public void begin() {
        CURRENT.set(this);
    }

    static Optional<InputSurvey> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Returns the result; empty if the property was not reached, or its inputs could not be generated. */
    public Optional<Inputs> inputs() {
        return Optional.ofNullable(inputs);
    }

    /** Returns the error with which jqwik fails the property whatever its body does, such as a row of the wrong type. */
    public Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /** Records the result of a property all of whose tries were reported as satisfied. */
    void record(PropertyAttributes attributes, PropertyExecutionResult result) {
        if (result.status() == PropertyExecutionResult.Status.FAILED) {
            failure = result.throwable().orElseGet(() -> new AssertionError(result.toString()));
        } else if (result.status() == PropertyExecutionResult.Status.SUCCESSFUL) {
            var declared = attributes.stereotype().filter("Example"::equals).isPresent() ? Optional.<Integer>empty()
                    : attributes.tries().or(() -> parameter("tries").map(Integer::valueOf));
            int ratio = attributes.maxDiscardRatio().or(() -> parameter("maxdiscardratio").map(Integer::valueOf))
                    .orElse(DEFAULT_MAX_DISCARD_RATIO);
            var shrinking = attributes.shrinking().or(() -> parameter("shrinking").map(ShrinkingMode::valueOf));
            inputs = new Inputs(result.countTries(), declared, order(attributes, result), ratio,
                    shrinking.filter(ShrinkingMode.OFF::equals).isEmpty());
        }
    }

    /** Edge cases that jqwik mixes in go to the last seeds, so that a short sweep has random inputs. */
    private static Optional<InputOrder> order(PropertyAttributes attributes, PropertyExecutionResult result) {
        int tries = result.countTries();
        if (attributes.seed().isPresent() || JqwikInternals.call(result, "generation") != GenerationMode.RANDOMIZED) {
            return Optional.of(InputOrder.list(tries));
        }
        var edgeCases = JqwikInternals.call(result, "edgeCases");
        int tried = (Integer) JqwikInternals.call(edgeCases, "tried");
        boolean areFirst = JqwikInternals.call(edgeCases, "mode") == EdgeCasesMode.FIRST;
        int count = areFirst ? tried : Math.min(tried, tries / 2);
        return count == 0 ? Optional.empty()
                : Optional.of(new InputOrder(InputOrder.Source.EDGES, areFirst ? 0 : tries - count, count, tries));
    }

    private Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get("jqwik." + name + ".default"))
                .map(value -> value.strip().toUpperCase(Locale.ROOT));
    }
}
