package dev.detsim.core.world;

import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** The simulator as {@code dev.detsim.check.Unobserved} sees it. That class creates this one by reflection. */
public final class Checks implements Executor, BooleanSupplier {
    /** Runs a checker. Its model keeps the simulated clock, files and static fields, but takes no time and is never preempted. */
    @Override
    public void execute(Runnable check) {
        current().ifPresentOrElse(world -> world.check(check), check);
    }

    /** Returns false in a run that no report shows. */
    @Override
    public boolean getAsBoolean() {
        return current().map(WorldIntegration::isTraced).orElse(true);
    }

    private static Optional<WorldIntegration> current() {
        return Optional.ofNullable(World.of(DetsimWorld.current()))
                .map(world -> (WorldIntegration) world.integration());
    }
}
