package dev.detsim.core.run;

import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import java.util.Arrays;
import java.util.List;

/**
 * Gives each ordinary test its own SLF4J, even where simulations share it because it has no provider: the test may install one, or use
 * SLF4J's static state as if it had the JVM to itself.
 */
public final class OwnLoggers {
    private static final String PROPERTY = "detsim.share";
    private static final List<String> PACKAGES = List.of("org.slf4j.", "ch.qos.logback.");

    private OwnLoggers() {
    }

    /**
     * Gives loggers to each process from now on, unless the user names them in {@code detsim.share}. If classes that are loaded already
     * take them for shared, they stay so, and the property says it to the JVMs that run a seed again.
     */
    public static void begin() {
        String asked = System.getProperty(PROPERTY, "");
        if (PACKAGES.stream().noneMatch(asked::contains)) {
            List<String> settled = Agents.isPresent() ? Rewritten.shared() : List.of();
            System.setProperty(PROPERTY, asked + (settled.isEmpty() ? ",-" + String.join(",-", PACKAGES)
                    : "," + String.join(",", settled)));
        }
    }

    /**
     * Returns the settings of a simulation's plan as they were when the plan was written. Under format 1, all worlds shared SLF4J and
     * Logback by default. The scheduling points in each node's own copy would shift the accesses that such a plan counts.
     */
    public static PlanSettings asWritten(PlanSettings plan, ClassLoader test) {
        String asked = JvmOptions.valueOf(Option.SHARE, System.getProperties());
        if (!plan.isFormat1() || plan.get(Option.SHARE).isPresent() || PACKAGES.stream().anyMatch(asked::contains)) {
            return plan;
        }
        List<String> own = PACKAGES.stream().filter(name -> test.getResource(name.replace('.', '/')) != null
                && !Rewritten.isShared(name.replace('.', '/'))).toList();
        return own.isEmpty() ? plan
                : plan.with(Option.SHARE, (asked.isEmpty() ? "" : asked + ",") + String.join(",", own));
    }

    /** Nested, so that it is linked only where the agent has defined the hooks. */
    private static final class Rewritten {
        static List<String> shared() {
            return PACKAGES.stream().filter(name -> isShared(name.replace('.', '/')) && isInUse(name)).toList();
        }

        private static boolean isShared(String start) {
            return DetsimClasses.kept != null && DetsimClasses.kept.test(start);
        }

        private static boolean isInUse(String name) {
            return DetsimClasses.dependedOn.test(name.replace('.', '/'))
                    || Arrays.stream(DetsimOldObjects.loadedClasses.get())
                            .anyMatch(type -> type.getName().startsWith(name));
        }
    }
}
