package dev.detsim.core.plan;

import dev.detsim.FaultKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the line of a fault in the text of a plan. Its nodes and its strength must be what faults of its kind have. */
final class FaultReader {
    private static final Pattern FORM = Pattern.compile("fault (?<kind>\\S+)(?: (?<nodes>\\S+))? (?:at (?<at>"
            + PlanReader.NUMBER + ")s(?: (?<counted>effect|fsync|write) (?<effect>\\d{1,9}))?"
            + "|before operation (?<operation>[1-9]\\d{0,8})|before (?<what>\\S+) (?<number>[1-9]\\d{0,8}) in (?<method>\\S+)) for (?<lasts>"
            + PlanReader.NUMBER
            + ")s(?: (?<strength>\\S.*))?");
    private static final Pattern CUSTOM = Pattern.compile("fault custom (?<name>\\S+) (?<node>[^\\s,]+) at (?<at>"
            + PlanReader.NUMBER + ")s for (?<lasts>" + PlanReader.NUMBER + ")s");
    /** A comma between nodes. A comma can also end a name in a place, and the space after that one must stay. */
    private static final Pattern COMMA = Pattern.compile(" ?, ?(?!for \\d|\\d+ in )");
    private static final Pattern STEADY = Pattern.compile("(?<delay>.*) (?<direction>inbound|outbound)");
    private static final String EXPECTED =
            "fault KIND NODE,NODE at 1.5s for 0.2s. Some kinds also end with a strength: by 30ms, of 12% or to 100kB/s";

    /** How strong a fault is, and how that is written. */
    private enum Strength {
        NONE("", 0, 0, "nothing after its duration"),
        DELAY("by (\\d{1,7})ms", 0, 9_999_999, "the added latency, such as [by 30ms]"),
        JUMP("by (-?\\d{1,7})ms", -9_999_999, 9_999_999, "the size of the jump, such as [by 30ms] or [by -30ms]"),
        SHARE("of (\\d{1,3})%", 0, 100, "a percentage from 0 to 100, such as [of 12%]"),
        RATE("to (\\d{1,7})kB/s", 1, 9_999_999, "the bandwidth limit, such as [to 100kB/s]");

        private final Pattern form;
        private final int least;
        private final int most;
        private final String expected;

        Strength(String form, int least, int most, String expected) {
            this.form = Pattern.compile(form);
            this.least = least;
            this.most = most;
            this.expected = expected;
        }

        int of(FaultKind kind, String text) {
            Matcher m = form.matcher(text);
            int strength = m.matches() && m.groupCount() > 0 ? Integer.parseInt(m.group(1)) : 0;
            if (!m.matches() || strength < least || strength > most) {
                throw new IllegalArgumentException(
                        "the strength of " + PlanText.name(kind) + " is [" + EditedText.excerpt(text) + "]: expected "
                                + expected);
            }
            return strength;
        }
    }

    private FaultReader() {
    }

    static FaultEvent read(String line) {
        if (line.startsWith("fault custom ")) {
            return custom(PlanReader.match(line, CUSTOM, "fault custom NAME NODE at 1.5s for 0.2s"));
        }
        Matcher m = PlanReader.match(COMMA.matcher(line).replaceAll(","), FORM, EXPECTED);
        String name = m.group("kind");
        String ending = m.group("strength") == null ? "" : m.group("strength");
        Optional<CallFault> ofCall =
                CallFault.names().contains(name) ? Optional.of(CallFault.parse(name, ending)) : Optional.empty();
        FaultKind kind = ofCall.map(CallFault::kind).orElseGet(() -> kind(name));
        List<String> targets = m.group("nodes") == null ? List.of() : List.of(m.group("nodes").split(",", -1));
        if (ofCall.isPresent() && (m.group("at") != null || targets.size() != 1)) {
            throw new IllegalArgumentException(
                    "[" + name + "] is a fault of one call: expected one node and its call, as in fault " + name
                            + " n1 before operation 17");
        }
        checkTargets(kind, targets);
        Matcher steady = STEADY.matcher(ending);
        boolean isSteady = kind == FaultKind.SLOW_LINK && steady.matches();
        check(kind, targets, !isSteady || targets.size() == 1, "one node, whose packets are delayed");
        int strength = ofCall.isPresent() ? 0 : strength(kind, isSteady ? steady.group("delay") : ending);
        long duration = PlanReader.nanos(m.group("lasts"));
        var unplaced = new FaultEvent(kind, 0, duration, targets, strength, 0, Optional.empty(),
                FaultEvent.Counting.EFFECT, ofCall,
                isSteady ? Optional.of(constant(FaultEvent.Direction.class, steady.group("direction")))
                        : Optional.empty(),
                Optional.empty());
        if (m.group("operation") != null) {
            check(kind, targets, 1, 1, "one node, whose operations are counted");
            return unplaced.before(FaultEvent.Counting.OPERATION,
                    Integer.parseInt(m.group("operation")));
        }
        if (m.group("at") == null) {
            return unplaced.before(place(m, targets), duration);
        }
        long at = start(m, duration);
        return m.group("effect") == null ? unplaced.movedTo(at)
                : unplaced.movedTo(at).before(constant(FaultEvent.Counting.class, m.group("counted")),
                        Integer.parseInt(m.group("effect")));
    }

    private static FaultEvent custom(Matcher m) {
        long duration = PlanReader.nanos(m.group("lasts"));
        return FaultEvent.custom(m.group("name"), m.group("node"), start(m, duration), duration);
    }

    private static long start(Matcher m, long duration) {
        long at = PlanReader.nanos(m.group("at"));
        if (duration > Long.MAX_VALUE - at) {
            throw PlanReader.tooLong();
        }
        return at;
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String word) {
        return Enum.valueOf(type, word.toUpperCase(Locale.ROOT));
    }

    private static Place place(Matcher m, List<String> targets) {
        if (targets.isEmpty()) {
            throw new IllegalArgumentException("the fault names no node that could reach [" + EditedText.excerpt(
                    m.group("method")) + "]: expected a time instead, such as [at 1.5s]");
        }
        return new Place(m.group("what"), m.group("method"), Integer.parseInt(m.group("number")));
    }

    private static FaultKind kind(String name) {
        return Stream.of(FaultKind.values()).filter(k -> PlanText.name(k).equals(name)).findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("unknown fault kind [" + EditedText.excerpt(name)
                                + "]: expected one of "
                                + Stream.concat(Stream.of(FaultKind.values()).map(PlanText::name),
                                        CallFault.names().stream()).toList()));
    }

    private static int strength(FaultKind kind, String ending) {
        return kind == FaultKind.ERROR_REPLY ? ErrorReply.parse(ending).number()
                : kind == FaultKind.DISK_ERROR && ending.equals("once") ? FaultEvent.ONCE
                        : strength(kind).of(kind, ending);
    }

    private static Strength strength(FaultKind kind) {
        return switch (kind) {
            case SLOW_LINK -> Strength.DELAY;
            case CLOCK_JUMP -> Strength.JUMP;
            case LOSS, REORDERING, CORRUPTION, DISK_ERROR, SLOW_STATEMENT -> Strength.SHARE;
            case BANDWIDTH -> Strength.RATE;
            case KILL, PAUSE, PARTITION, PARTITION_ONE_WAY, HOLD, BRIDGE, MAJORITIES_RING, POWER_OFF, DISK_STALL,
                    RESET, RESET_ONE_WAY, SILENT_CONNECTION, ROLLING_RESTART, ERROR_REPLY, CUSTOM ->
                Strength.NONE;
        };
    }

    private static void checkTargets(FaultKind kind, List<String> targets) {
        switch (kind) {
            case LOSS, CORRUPTION, BANDWIDTH ->
                check(kind, targets, 0, 0, "no node, because this fault affects all packets");
            case REORDERING -> check(kind, targets, 0, Integer.MAX_VALUE, "the receivers, or no node for all packets");
            case PAUSE, HOLD, CLOCK_JUMP, DISK_STALL, DISK_ERROR, RESET, RESET_ONE_WAY, SILENT_CONNECTION,
                    SLOW_STATEMENT, ERROR_REPLY, CUSTOM ->
                check(kind, targets, 1, 1, "one node");
            case SLOW_LINK -> check(kind, targets, 1, 2, "the sender, or sender and receiver as in n1,n2");
            case KILL, POWER_OFF, PARTITION, PARTITION_ONE_WAY, ROLLING_RESTART ->
                check(kind, targets, 1, Integer.MAX_VALUE, "one or more nodes, such as n1 or n1,n3");
            case BRIDGE -> check(kind, targets, 3, Integer.MAX_VALUE, "three nodes or more, such as n1,n2,n3");
            case MAJORITIES_RING ->
                check(kind, targets, 4, Integer.MAX_VALUE, "four nodes or more, such as n1,n2,n3,n4");
        }
        check(kind, targets, !targets.contains("") && Set.copyOf(targets).size() == targets.size(),
                "distinct names separated by commas");
    }

    private static void check(FaultKind kind, List<String> targets, int least, int most, String expected) {
        check(kind, targets, targets.size() >= least && targets.size() <= most, expected);
    }

    private static void check(FaultKind kind, List<String> targets, boolean isRight, String expected) {
        if (!isRight) {
            throw new IllegalArgumentException("the nodes of " + PlanText.name(kind) + " are ["
                    + EditedText.excerpt(String.join(", ", targets)) + "]: expected " + expected);
        }
    }
}
