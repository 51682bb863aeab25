package dev.detsim.junit.extension;

import dev.detsim.Sim;
import dev.detsim.core.plan.InputOrder;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.Sample;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Recording;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.FixedSeedMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.FromData;
import net.jqwik.api.GenerationMode;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.LifecycleContext;
import net.jqwik.api.lifecycle.ParameterResolutionContext;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import net.jqwik.api.lifecycle.ResolveParameterHook;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Makes jqwik, inside a simulation, run a property with exactly one input. To reach a shrunk input, it lets jqwik shrink the original
 * one, and answers for the candidates on the way without running them.
 */
public final class SampleHook implements AroundPropertyHook, AroundTryHook, ResolveParameterHook {
    private static final ThreadLocal<Walk> WALK = new ThreadLocal<>();

    /** The way to one input. */
    private static final class Walk {
        /** The answers that precede the input: true for a candidate that counts as failing. */
        private final ArrayDeque<Boolean> answers = new ArrayDeque<>();
        private final Sample sample;
        private boolean isCounting;
        private @Nullable TryExecutionResult result;

        Walk(Sample sample) {
            this.sample = sample;
        }
    }

    /** Ends the shrinker, which would go on with thousands of candidates. jqwik catches every other kind of exception. */
    private static final class StopShrinking extends OutOfMemoryError {
        private static final long serialVersionUID = 1L;
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public boolean appliesTo(Optional<AnnotatedElement> element) {
        return RunningTest.sim().isPresent();
    }

    /** Further out than jqwik's own hooks, so that {@code @BeforeTry} runs only for the one input. */
    @Override
    public int aroundTryProximity() {
        return -1000;
    }

    @Override
    public Optional<ParameterSupplier> resolve(ParameterResolutionContext parameter, LifecycleContext context) {
        return RunningTest.sim().filter(sim -> parameter.parameter().getType() == Sim.class).map(sim -> attempt -> sim);
    }

    /** Innermost, so that the attributes are final, and the user's hooks see one execution with its true result. */
    @Override
    public int aroundPropertyProximity() {
        return 1000;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        var planned = Worlds.settings().get(PlanSettings.Option.SAMPLE).flatMap(Sample::parse);
        var walk = new Walk(planned.orElseGet(() -> Sample.of(RunningTest.sim().orElseThrow().seed())));
        WALK.set(walk);
        var survey = InputSurvey.current();
        if (survey.isPresent()) {
            var result = generateAll(property, walk);
            survey.get().record(context.attributes(), result);
            return result.mapToAborted(new TestAbortedException("the inputs were only counted"));
        }
        int earlierInputs = configure(context, walk.sample.seed()).orElseGet(
                () -> Math.floorMod(walk.sample.seed(), Math.max(1, generateAll(property, walk).countTries())));
        var result = runInput(property, walk, earlierInputs);
        // A table can be shorter here than it was in the survey, for example if it depends on the date.
        return walk.result == null && result.status() == PropertyExecutionResult.Status.SUCCESSFUL
                ? runInput(property, walk, earlierInputs % result.countTries()) : result;
    }

    private static PropertyExecutionResult runInput(PropertyExecutor property, Walk walk, int earlierInputs) {
        walk.answers.clear();
        walk.answers.addAll(Collections.nCopies(earlierInputs, false));
        for (int skipped : walk.sample.skips()) {
            walk.answers.add(true);
            walk.answers.addAll(Collections.nCopies(skipped, false));
        }
        try {
            return outcome(property.execute(), walk);
        } catch (StopShrinking e) {
            return outcome(property.execute(), walk); // Runs nothing more, but only jqwik can create a result.
        }
    }

    private static PropertyExecutionResult generateAll(PropertyExecutor property, Walk walk) {
        walk.isCounting = true;
        var result = property.execute();
        walk.isCounting = false;
        return result;
    }

    /** Configures the property. Returns the number of inputs that precede the seed's own; empty if the inputs must be counted first. */
    private static OptionalInt configure(PropertyLifecycleContext context, long seed) {
        var attributes = context.attributes();
        attributes.setWhenFixedSeed(FixedSeedMode.ALLOW);
        attributes.setAfterFailure(AfterFailureMode.RANDOM_SEED);
        attributes.setShrinking(attributes.shrinking().filter(ShrinkingMode.OFF::equals).orElse(ShrinkingMode.FULL));
        var order = Worlds.settings().get(PlanSettings.Option.INPUTS).flatMap(InputOrder::parse);
        var index = order.map(known -> known.index(seed)).orElse(OptionalInt.empty());
        if (order.filter(known -> known.source() == InputOrder.Source.LIST).isPresent()) {
            return index;
        }
        // Random numbers from consecutive seeds are correlated.
        attributes.setSeed(
                Long.toString(new SplittableRandom(seed ^ attributes.seed().orElse("").hashCode()).nextLong()));
        if (order.isPresent() || attributes.edgeCases().filter(EdgeCasesMode.FIRST::equals).isPresent()) {
            attributes.setEdgeCases(index.isPresent() ? EdgeCasesMode.FIRST : EdgeCasesMode.MIXIN);
        }
        if (attributes.generation().filter(GenerationMode.EXHAUSTIVE::equals).isPresent()
                || context.findAnnotation(FromData.class).isPresent()) {
            return OptionalInt.empty();
        }
        attributes.setGeneration(GenerationMode.RANDOMIZED);
        return OptionalInt.of(index.orElse(0));
    }

    private static PropertyExecutionResult outcome(PropertyExecutionResult reported, Walk walk) {
        var result = walk.result;
        if (result == null && walk.sample.skips().isEmpty()) {
            return reported;
        }
        if (result == null) {
            return reported.mapToFailed(
                    "detsim.sample is [%s], which names no input of this property: its generators have changed, so run the sweep again"
                            .formatted(walk.sample));
        }
        if (result.isInvalid()) {
            return reported.mapToAborted(new TestAbortedException("an assumption of the property does not hold"));
        }
        if (result.isFalsified()) {
            return reported
                    .mapToFailed(result.throwable().orElseGet(() -> new AssertionError("the property returned false")));
        }
        return reported;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> arguments) {
        var walk = WALK.get();
        if (walk.result != null) {
            return TryExecutionResult.satisfied(true);
        }
        if (walk.isCounting) {
            return TryExecutionResult.satisfied();
        }
        if (!walk.answers.isEmpty()) {
            return walk.answers.remove() ? TryExecutionResult.falsified(null) : TryExecutionResult.satisfied();
        }
        var sample = Worlds.settings().get(PlanSettings.Option.SAMPLE).orElse("");
        describe(context.targetMethod(), arguments)
                .ifPresent(
                        text -> Worlds.tests().noteInput(new Recording.Input(sample, text, Recording.Statistics.NONE)));
        walk.result = attempt.execute(arguments);
        if (!walk.sample.skips().isEmpty()) {
            throw new StopShrinking();
        }
        return TryExecutionResult.satisfied(true);
    }

    private static Optional<String> describe(Method method, List<Object> arguments) {
        var parameters = method.getParameters();
        var described = new ArrayList<String>();
        for (int index = 0; index < parameters.length; index++) {
            if (AnnotationSupport.isAnnotated(parameters[index], ForAll.class)) {
                var value = arguments.get(index) instanceof String text ? '"' + text + '"' : arguments.get(index);
                var list = Arrays.deepToString(new Object[] {value});
                described.add(parameters[index].getName() + " = " + list.substring(1, list.length() - 1));
            }
        }
        return described.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", described));
    }

    /** Tells the simulation when the property's method starts, and when it has ended, before {@code @AfterTry} cleans up. */
    public static final class Innermost implements AroundTryHook {
        @Override
        public PropagationMode propagateTo() {
            return PropagationMode.ALL_DESCENDANTS;
        }

        @Override
        public boolean appliesTo(Optional<AnnotatedElement> element) {
            return RunningTest.sim().isPresent();
        }

        @Override
        public int aroundTryProximity() {
            return 1000;
        }

        @Override
        public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor attempt, List<Object> arguments) {
            Worlds.testStarts();
            var result = attempt.execute(arguments);
            result.throwable().filter(thrown -> result.isFalsified()).ifPresentOrElse(Worlds::failing,
                    Worlds::beforeTeardown);
            return result;
        }
    }
}
