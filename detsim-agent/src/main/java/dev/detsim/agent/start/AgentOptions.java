package dev.detsim.agent.start;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.option.OptionLookup;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of the agent, from its arguments or else from the environment. System properties are not read, since
 * Surefire sets them after the agent has started.
 */
record AgentOptions(@Nullable Path cache, boolean debug, Optional<Boolean> statics, boolean points) {
    static final String CACHE = "DETSIM_AGENT_CACHE";
    static final String DEBUG = "DETSIM_AGENT_DEBUG";

    static final String STATICS = "DETSIM_AGENT_STATICS";
    static final String POINTS = "DETSIM_AGENT_POINTS";

    /** A value, and what it was given by: an empty one in the environment counts as none. */
    private record Given(String by, String value) {
        static Given of(Map<String, String> environment, String variable, String otherwise) {
            String value = OptionLookup.text(environment, variable);
            return new Given(variable, value.isEmpty() ? otherwise : value);
        }

        boolean isAuto() {
            return value.equalsIgnoreCase("auto");
        }

        boolean isOn(String expected) {
            if (!OptionLookup.isTrue(value) && !OptionLookup.isFalse(value)) {
                throw refused(expected);
            }
            return OptionLookup.isTrue(value);
        }

        AgentException refused(String expected) {
            return new AgentException((by.startsWith("DETSIM") ? by + " is [" : "agent argument [" + by + "=") + value
                    + "]: expected " + expected);
        }
    }

    static AgentOptions parse(@Nullable String arguments, Map<String, String> environment) {
        String cache = OptionLookup.find(environment, CACHE);
        boolean debug = Given.of(environment, DEBUG, "false").isOn("[true] or [false]");
        Given statics = Given.of(environment, STATICS, "auto");
        Given points = Given.of(environment, POINTS, "on");
        for (String argument : arguments == null || arguments.isBlank() ? new String[0] : arguments.split(",")) {
            if (argument.startsWith("cache=") && argument.length() > "cache=".length()) {
                cache = argument.substring("cache=".length());
            } else if (argument.equals("debug")) {
                debug = true;
            } else if (argument.startsWith("statics=")) {
                statics = new Given("statics", argument.substring("statics=".length()));
            } else if (argument.startsWith("points=")) {
                points = new Given("points", argument.substring("points=".length()));
            } else {
                throw new AgentException("agent argument [" + argument + "] is unknown; expected [cache=directory],"
                        + " [statics=on], [statics=off], [points=on], [points=off] or [debug], separated by commas,"
                        + " as in -javaagent:detsim-agent.jar=cache=/tmp/c,debug");
            }
        }
        return new AgentOptions(cache == null || cache.isBlank() ? null : Path.of(cache), debug, statics(statics),
                points.isOn("[on] or [off]"));
    }

    private static Optional<Boolean> statics(Given given) {
        return given.isAuto() ? Optional.empty()
                : Optional.of(given.isOn("[on], [off] or [auto], which turns on as soon as a simulation can run"));
    }
}
