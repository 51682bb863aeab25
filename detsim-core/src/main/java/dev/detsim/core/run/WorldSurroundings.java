package dev.detsim.core.run;

import dev.detsim.EscapeError;
import dev.detsim.InvariantViolation;
import dev.detsim.api.Surroundings;
import dev.detsim.core.random.SeedInput;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.world.World;
import dev.detsim.core.world.handling.ErrorHandling;
import java.lang.StackWalker.StackFrame;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** What {@link dev.detsim.api.Detsim} is told in a JVM with worlds: by the world of the caller, if there is one. */
final class WorldSurroundings extends Surroundings {
    private static final StackWalker STACK = StackWalker.getInstance();
    /** This method, {@link #site} and {@code Detsim.buggify} are before the one that asks. */
    private static final int OURS = 3;

    /** From now on. */
    static void install() {
        new WorldSurroundings().enter();
        DetsimRealResources.counter = name -> count("", name, 1);
    }

    @Override
    protected boolean buggify() {
        if (World.of(DetsimWorld.current()) instanceof World world && !world.hooks().isInitializing()) {
            return world.choices.buggify(site());
        }
        return false;
    }

    private static String site() {
        DetsimMode.enterReal();
        try {
            StackFrame asks = STACK.walk(frames -> frames.skip(OURS).findFirst()).orElseThrow();
            String place = asks.getFileName() + ":" + asks.getLineNumber();
            BuggifyCoverage.reached(place);
            WorldInputs.addBuggifyPlace(place);
            return place;
        } finally {
            DetsimMode.exitReal();
        }
    }

    @Override
    protected void always(boolean holds, String what) {
        count("always ", what, 1);
        if (!holds && world() instanceof World world) {
            world.outcome.fail(new InvariantViolation(what, world.clock.steps()));
        }
    }

    @Override
    protected void sometimes(boolean holds, String what) {
        count("sometimes ", what, holds ? 1 : 0);
    }

    @Override
    protected void reachable(String what) {
        count("reachable ", what, 1);
    }

    /** Folds nothing into the trace: the program takes the same course without its assertions. */
    private static void count(String kind, String what, long times) {
        if (World.of(DetsimWorld.current()) instanceof World world) {
            if (what == null || what.isBlank()) {
                throw new IllegalArgumentException("the name passed to Detsim." + kind.strip() + " is [" + what + "]:"
                        + " expected a description that identifies it in reports");
            }
            world.log.count(kind + what, times);
        }
    }

    @Override
    protected <T> T escape(String why, Callable<T> call) throws Exception {
        if (World.of(DetsimWorld.current()) instanceof World world) {
            if (world.handling.filter(ErrorHandling::hasInjected).isPresent()) {
                var refusal = new EscapeError("Detsim.escape after an injected error",
                        "The handler of the error could change real files, so this case is not judged.");
                world.outcome.fail(refusal);
                throw refusal;
            }
            world.log.count(CounterNames.ESCAPES + why, 1);
            world.log.seedReads.add(SeedInput.IO);
        }
        DetsimProject.retire("Detsim.escape was called");
        DetsimMode.enterReal();
        escaped(1, why);
        try {
            return call.call();
        } finally {
            escaped(-1, why);
            DetsimMode.exitReal();
        }
    }

    private static void escaped(int more, String why) {
        DetsimCarrier c = DetsimCarrier.current();
        if (c != null) {
            if (c.escapes == 0) {
                c.escapeReason = why;
            }
            c.escapes += more;
            c.keepRandomState();
        }
    }

    @Override
    protected String where() {
        if (world() instanceof World world) {
            world.log.seedReads.add(SeedInput.RANDOM);
            return world.log.position();
        }
        return "";
    }

    /** That of the calling carrier, in real mode as well. */
    private static @Nullable World world() {
        DetsimCarrier c = DetsimCarrier.current();
        return c == null ? null : World.of(c.home);
    }
}
