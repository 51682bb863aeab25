package dev.detsim.agent.start;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.statics.JdkPackages;
import dev.detsim.agent.statics.ShareList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Which accesses are scheduling points, class by class. */
final class PointLevels {
    private final Predicate<String> kept;
    private final ShareList keptWithPoints = ShareList.withPoints();
    private final Shared memory = new Shared(ShareList.MEMORY,
            () -> OptionProperties.find(ShareList.MEMORY), List.of(), this::obstacle);

    /** The levels where classes with these internal names keep their static fields for the whole JVM. */
    PointLevels(Predicate<String> kept) {
        this.kept = kept;
    }

    /** That of a class; {@code isOwn} if it is one of the project itself. */
    AccessLevel of(String name, boolean isOwn) {
        if (kept.test(name)) {
            return keptWithPoints.contains(name) ? AccessLevel.KEPT : AccessLevel.NONE;
        }
        return memory.test(name) ? AccessLevel.MEMORY : isOwn ? AccessLevel.OWN : AccessLevel.SHARED;
    }

    /** Why the plain memory of a class, or of all classes in a package, cannot have points, or null if it can. */
    @Nullable
    String obstacle(String name) {
        if (JdkPackages.contains(name) || Exclusions.contains(name)) {
            return "expected your own classes or library classes, not classes of the JDK or of detsim";
        }
        return kept.test(name)
                ? "its static fields are shared by all simulations, so threads cannot be preempted inside it. Name"
                        + " the classes that call it instead"
                : Shared.missing(name);
    }
}
