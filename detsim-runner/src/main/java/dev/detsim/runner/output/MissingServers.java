package dev.detsim.runner.output;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.explain.Explanation;
import java.util.Optional;

/** Servers that a failing test called, and that have never been in its world: it may have meant real ones. */
final class MissingServers {
    private static final String TEXT =
            """
                    Missing servers: %s. No node listened there, and real servers are unreachable from a simulation.
                      If the test needs one, %s, or call it inside Detsim.escape("reason", () -> …)""";

    private MissingServers() {
    }

    /** The line of the report, with the ways out. */
    static Optional<String> of(Explanation explanation) {
        var servers = String.join(", ", explanation.shown().missingServers());
        return servers.isEmpty() ? Optional.empty()
                : Optional.of(TEXT.formatted(servers, wayOut(explanation.subject())));
    }

    private static String wayOut(Subject test) {
        return test.isOrdinary() ? "exclude the test with -D%s=-%s".formatted(Knob.ALL.key(), test.type().getName())
                : "start it as a node";
    }
}
