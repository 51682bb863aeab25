package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassTooLargeException;
import org.objectweb.asm.MethodTooLargeException;

/**
 * Keeps one class within the limits of the class file format. When a method exceeds 64 KB at any stage, the class is rewritten again
 * with that method one {@link Step} further down. The other methods are not affected.
 *
 * <p>
 * The steps are chosen without the race detector's hooks, so that they are the same in every JVM. The hooks get the room that is left.
 */
public final class Fallbacks {
    private final String className;
    /** By name and descriptor. Methods that are absent are rewritten in full. */
    private final Map<String, Step> steps = new TreeMap<>();
    private boolean hasTooManyConstants;
    private RaceFallbacks races;

    /** How much of the rewriting a method gets. Each step includes those before it. */
    public enum Step {
        /** Everything. */
        FULL(null),
        /** Accesses to static fields move to methods of their own, and constructors initialise their class instead of {@code new}. */
        COMPACT(Gap.COMPACT),
        /** No scheduling points at plain memory. */
        NO_PLAIN_POINTS(Gap.NO_PLAIN_POINTS),
        /** No scheduling points. */
        NO_POINTS(Gap.NO_POINTS),
        /** Only replacements that add no code. They cover static fields, clocks and most other intercepted calls. */
        MINIMAL(Gap.MINIMAL);

        private final @Nullable Gap gap;

        Step(@Nullable Gap gap) {
            this.gap = gap;
        }

        private Step next() {
            return switch (this) {
                case FULL -> COMPACT;
                case COMPACT -> NO_PLAIN_POINTS;
                case NO_PLAIN_POINTS -> NO_POINTS;
                case NO_POINTS, MINIMAL -> MINIMAL;
            };
        }
    }

    /** Starts with all methods of the class at {@link Step#FULL}. */
    public Fallbacks(String className) {
        this.className = className;
        races = new RaceFallbacks(className, RaceFallbacks.Hooks.ALL);
    }

    /** Repeats a rewriting, which must consult this object, until its result fits into a class file. */
    public <T extends @Nullable Object> T retry(Supplier<T> rewriting) {
        if (!RaceHooks.ON) {
            return chooseSteps(rewriting);
        }
        try {
            return rewriting.get();
        } catch (MethodTooLargeException | ClassTooLargeException _) {
            races = new RaceFallbacks(className, RaceFallbacks.Hooks.NONE);
            var _ = chooseSteps(rewriting);
            races = new RaceFallbacks(className, RaceFallbacks.Hooks.ALL);
            return chooseRaceHooks(rewriting);
        }
    }

    private <T extends @Nullable Object> T chooseRaceHooks(Supplier<T> rewriting) {
        while (true) {
            try {
                return rewriting.get();
            } catch (MethodTooLargeException e) {
                races.reduce(e);
            } catch (ClassTooLargeException e) {
                races.reduceClass(e);
            }
        }
    }

    private <T extends @Nullable Object> T chooseSteps(Supplier<T> rewriting) {
        while (true) {
            try {
                return rewriting.get();
            } catch (MethodTooLargeException e) {
                lower(e);
            } catch (ClassTooLargeException e) {
                dropPoints(e);
            }
        }
    }

    private void lower(MethodTooLargeException e) {
        Step step = of(e.getMethodName(), e.getDescriptor());
        if (step == Step.MINIMAL || !e.getClassName().equals(className)) {
            throw new IllegalStateException("its method [" + e.getMethodName() + "] exceeds 64 KB even with minimal"
                    + " rewriting. Start the JVM with -javaagent:<path of detsim-agent.jar> if the agent was attached"
                    + " later; otherwise split the method", e);
        }
        steps.put(e.getMethodName() + e.getDescriptor(), step.next());
    }

    private void dropPoints(ClassTooLargeException e) {
        if (hasTooManyConstants) {
            throw new IllegalStateException("it exceeds 65,535 constants even without scheduling points."
                    + " Split the class, or share its static fields between nodes with -Ddetsim.share="
                    + className.replace('/', '.'),
                    e);
        }
        hasTooManyConstants = true;
    }

    /** Returns the step of a method. */
    public Step of(String name, String descriptor) {
        return steps.isEmpty() ? Step.FULL : steps.getOrDefault(name + descriptor, Step.FULL);
    }

    /** Returns the race detector's hooks for which a method has room. */
    public RaceFallbacks.Hooks raceHooks(String name, String descriptor) {
        return races.of(name, descriptor);
    }

    /** Returns whether any method has been too large. */
    public boolean areInUse() {
        return !steps.isEmpty();
    }

    /** Returns whether the class has room for the constants that scheduling points need. */
    public boolean allowPoints() {
        return !hasTooManyConstants;
    }

    /** Returns a note for each fallback that was taken. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>(races.gaps());
        steps.forEach((method, step) -> {
            if (step.gap != null) {
                gaps.add(step.gap.in(className, method.substring(0, method.indexOf('('))));
            }
        });
        if (hasTooManyConstants) {
            gaps.add(Gap.TOO_MANY_CONSTANTS.in(className));
        }
        return gaps;
    }
}
