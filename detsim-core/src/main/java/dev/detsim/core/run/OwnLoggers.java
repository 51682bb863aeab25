package dev.detsim.core.run;

import dev.detsim.agent.option.OptionLookup;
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
        String asked = OptionLookup.text(System.getProperties(), PROPERTY);
        if (PACKAGES.stream().noneMatch(asked::contains)) {
            List<String> settled = Agents.isPresent() ? Rewritten.shared() : List.of();
            System.setProperty(PROPERTY, asked + (settled.isEmpty() ? ",-" + String.join(",-", PACKAGES)
                    : "," + String.join(",", settled)));
        }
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
