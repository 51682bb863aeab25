package dev.detsim.runner.search;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.ScriptedCounters;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds injected faults that had no effect: a sweep proves nothing about them. Faults are counted by kind, as {@code
 * drawn.<kind>} when they strike and as {@code effective.<kind>} when they changed something. Those that a test asks for itself are
 * counted by {@linkplain ScriptedCounters call}.
 */
public final class IneffectiveFaults {
    /**
     * A sweep fails for a kind that was drawn so often, under so many seeds. That is no bad luck: if only one fault in ten hits
     * anything, fifty in a row miss in one sweep of two hundred.
     */
    static final int LEAST = 50;

    private static final String TEXT =
            """
                    injected faults had no effect in %s: %s. Expected at least one effect from each fault kind that is injected \
                    %d times or more in a sweep of %d seeds or more. Keep the nodes busy while faults are injected, or remove this \
                    kind from your Faults.%s""";
    private static final String SCRIPTED =
            """
                    faults that the test asks for met no traffic in %s: %s. Expected each to select a packet, a connection or a lookup \
                    in at least one seed. Check its nodes, ports and filters, and start it before the traffic, or remove the call.""";
    private static final String NEVER_RETURNED = """
            the action of a fault never returned: %s, has thrown %s. Expected it to return at least once in a sweep. \
            Call it without other faults to see why it fails.""";
    private static final String CUSTOM = "custom ";
    private static final String AMONG_TARGETS = " Partitions and slow links affect only the links between the nodes"
            + " that you pass to sim.faults, so also pass the nodes that they talk to.";
    private static final String PROTOCOLS =
            " Error replies affect only plain HTTP/1.1 calls, plain gRPC calls and PostgreSQL transactions.";
    /** What happens to links between targets. */
    private static final Set<String> LINKS = Set.of("partition", "partition-one-way", "slow-link");
    private static final String DRAWN = CounterNames.INJECTED;
    private static final String EFFECTIVE = CounterNames.EFFECTIVE;
    /** What happens on a node whatever it does. */
    private static final Set<String> ALONE = Set.of("kill", "pause", "power-off", "clock-jump");
    private static final String DISK = "disk-";
    private static final String BANDWIDTH = "bandwidth";
    private static final String RESET = "reset";
    private static final String SILENT = "silent-connection";
    private static final String ERROR_REPLY = "error-reply";

    private IneffectiveFaults() {
    }

    /** The message that fails the sweep; empty if each kind that was drawn often had an effect, or the sweep was short. */
    public static Optional<String> message(Tally tally) {
        var kinds = randomKinds(tally);
        var custom = kinds.stream().filter(kind -> kind.startsWith(CUSTOM)).findFirst();
        if (custom.isPresent()) {
            return Optional.of(NEVER_RETURNED.formatted(spoken(tally, List.of(custom.get())),
                    suffixes(tally, CounterNames.CUSTOM_THROWS + custom.get() + " ").toList()));
        }
        return kinds.isEmpty() ? scriptedMessage(tally)
                : Optional.of(TEXT.formatted(Figures.count(tally.seeds(), "seed"), spoken(tally, kinds), LEAST, LEAST,
                        kinds.stream().anyMatch(LINKS::contains) ? AMONG_TARGETS
                                : kinds.contains(ERROR_REPLY) ? PROTOCOLS : ""));
    }

    private static Optional<String> scriptedMessage(Tally tally) {
        var calls = unmetCalls(tally).filter(call -> callFails(tally, call)).map(call -> "[" + call + "]"
                + futility(tally, call).map(", because "::concat).orElse("")).toList();
        return calls.isEmpty() ? Optional.empty()
                : Optional.of(SCRIPTED.formatted(Figures.count(tally.seeds(), "seed"), String.join("; ", calls)));
    }

    /** Returns the calls of the test whose faults have met no traffic, neither in a seed nor in a search. */
    private static Stream<String> unmetCalls(Tally tally) {
        var calls = suffixes(tally, ScriptedCounters.CALLS).toList();
        Set<String> counted = calls.isEmpty() ? Set.of() : tally.everCounted();
        return calls.stream().filter(call -> !counted.contains(ScriptedCounters.MET + call));
    }

    /** In a few of a test's seeds, a fault may miss its traffic by chance. Such a sweep fails only if every call has shown another reason. */
    private static boolean callFails(Tally tally, String call) {
        return tally.isWhole() || (tally.seeds() >= LEAST && total(tally, ScriptedCounters.CALLS + call) >= LEAST)
                || futility(tally, call).isPresent();
    }

    private static Optional<String> futility(Tally tally, String call) {
        String prefix = ScriptedCounters.futile(call);
        long explained = suffixes(tally, prefix).mapToLong(reason -> total(tally, prefix + reason)).sum();
        return suffixes(tally, prefix).findFirst()
                .filter(_ -> explained >= total(tally, ScriptedCounters.CALLS + call));
    }

    /** Returns whether a kind has had no effect so far, although there was something for it to affect. */
    static boolean hasSuspect(Tally tally) {
        return ineffective(tally).stream().anyMatch(kind -> hasWork(tally, kind))
                || unmetCalls(tally).findAny().isPresent();
    }

    /** The kinds and calls for which the sweep fails. */
    static List<String> kinds(Tally tally) {
        return Stream.concat(randomKinds(tally).stream(), unmetCalls(tally).filter(call -> callFails(tally, call)))
                .toList();
    }

    private static List<String> randomKinds(Tally tally) {
        return ineffective(tally).stream().filter(fails(tally)).toList();
    }

    /** The line of the summary that names the others without effect: there was nothing to strike, or not often enough. */
    static Optional<String> forgiven(Tally tally) {
        var faults = Stream.concat(
                ineffective(tally).stream().filter(fails(tally).negate()).map(kind -> spoken(tally, List.of(kind))),
                unmetCalls(tally).filter(call -> !callFails(tally, call)).map(call -> "[" + call + "]")).toList();
        return faults.isEmpty() ? Optional.empty()
                : Optional
                        .of("these faults had no effect, so the sweep did not test them: " + String.join("; ", faults));
    }

    /** Returns the warning for a sweep in which most seeds were over before their first fault. */
    public static Optional<String> tooLate(Tally tally) {
        long missed = total(tally, CounterNames.ENDED_BEFORE_FAULTS);
        return 2 * missed <= tally.seeds() ? Optional.empty()
                : Optional.of(
                        ("%s of %s ended before their first fault. Use enumerate = \"faults\" to inject a fault before each"
                                + " operation, or shorten the gaps with Faults.pace")
                                .formatted(Figures.count(missed), Figures.count(tally.seeds(), "seed")));
    }

    private static List<String> ineffective(Tally tally) {
        return injected(tally).filter(kind -> total(tally, EFFECTIVE + kind) == 0).toList();
    }

    private static Stream<String> injected(Tally tally) {
        return suffixes(tally, DRAWN);
    }

    private static Stream<String> suffixes(Tally tally, String prefix) {
        return tally.counters().keySet().stream().filter(name -> name.startsWith(prefix) && total(tally, name) > 0)
                .map(name -> name.substring(prefix.length()));
    }

    private static Predicate<String> fails(Tally tally) {
        return kind -> tally.seeds() >= LEAST
                && total(tally, DRAWN + kind) - total(tally, CounterNames.EARLY + kind) >= LEAST
                && hasWork(tally, kind);
    }

    /** Where nothing is written or sent, nothing can go wrong with disks or the network; only connections are reset or silenced, and only bytes need bandwidth. */
    private static boolean hasWork(Tally tally, String kind) {
        if (kind.equals(ERROR_REPLY)) {
            // A test that enables all kinds may have no HTTP calls. One that has no other faults has tested nothing.
            return total(tally, CounterNames.CONNECTIONS) > 0 && injected(tally).allMatch(ERROR_REPLY::equals);
        }
        String work = kind.startsWith(DISK) ? CounterNames.DISK_WRITES
                : kind.equals(BANDWIDTH) ? CounterNames.NETWORK_BYTES
                        : kind.startsWith(RESET) || kind.equals(SILENT) ? CounterNames.CONNECTIONS
                                : CounterNames.PACKETS;
        return ALONE.contains(kind) || kind.startsWith(CUSTOM) || total(tally, work) > 0;
    }

    private static String spoken(Tally tally, List<String> kinds) {
        return kinds.stream().map(kind -> "[%s], injected %s".formatted(kind, times(total(tally, DRAWN + kind))))
                .collect(Collectors.joining("; "));
    }

    private static String times(long count) {
        return count == 1 ? "once" : Figures.count(count, "time");
    }

    private static long total(Tally tally, String counter) {
        var spread = tally.counters().get(counter);
        return spread == null ? 0 : spread.total();
    }
}
