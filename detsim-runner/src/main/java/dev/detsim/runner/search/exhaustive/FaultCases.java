package dev.detsim.runner.search.exhaustive;

import static java.util.Objects.requireNonNull;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.CallFault;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The faults to try after a run: one for each listed operation and each kind that suits it. If there are too many, every code location
 * gets its first case before any gets its second, and the cases of one location are spread over the run.
 */
final class FaultCases {
    private final List<Case> chosen;
    private final long untried;
    private final Map<String, Long> leftOut = new TreeMap<>();

    /** A fault before the operation with this index in the list of a node. */
    record Case(Survey.Target target, int index, FaultKind kind, int strength, Optional<CallFault> ofCall) {
        /** Creates a fault of a whole node or connection. */
        Case(Survey.Target target, int index, FaultKind kind, int strength) {
            this(target, index, kind, strength, Optional.empty());
        }

        FaultEvent fault() {
            int operation = target.first() + index;
            return ofCall.map(own -> FaultEvent.beforeOperation(own, target.node(), operation, target.duration()))
                    .orElseGet(() -> FaultEvent.beforeOperation(kind, target.node(), operation, target.duration())
                            .withStrength(strength));
        }

        Survey.Visit visit() {
            return target.visits().get(index);
        }

        /** Returns the kind and the code location, by which failures are grouped. */
        String location() {
            return noun() + (kind == FaultKind.ERROR_REPLY ? " for "
                    : ofCall.isPresent() ? " in " : " before ") + visit().location();
        }

        /** Returns the name of the fault in a sentence. */
        String noun() {
            return ofCall.map(CallFault::noun).orElseGet(() -> switch (kind) {
                case POWER_OFF -> "power failure";
                case RESET -> "connection reset";
                case RESET_ONE_WAY -> "one-way connection reset";
                case DISK_ERROR -> strength == FaultEvent.ONCE ? "single disk error" : "disk error";
                case ERROR_REPLY -> "error reply " + ErrorReply.numbered(strength).code();
                default -> PlanText.name(kind).replace('-', ' ');
            });
        }
    }

    /** Chooses at most {@code limit} cases. With {@code coversLocations}, it takes one for each code location even beyond that. */
    FaultCases(List<Survey.Target> targets, int limit, boolean coversLocations) {
        Map<List<Object>, Group> groups = new LinkedHashMap<>();
        all(targets).forEach(each -> groups.computeIfAbsent(key(each), _ -> new Group(each)).size++);
        share(groups.values(), coversLocations ? Math.max(limit, groups.size()) : limit);
        chosen = all(targets).filter(each -> requireNonNull(groups.get(key(each))).takesNext()).toList();
        untried = groups.values().stream().filter(group -> group.share == 0).count();
        groups.values().stream().filter(group -> group.share < group.size)
                .forEach(group -> leftOut.merge(group.first.location(), group.size - group.share, Long::sum));
    }

    /** The cases of one kind at one code location. */
    private static final class Group {
        private final Case first;
        private long size;
        private long share;
        private long seen;

        Group(Case first) {
            this.first = first;
        }

        /** Takes the first case, and then others at equal distances. */
        boolean takesNext() {
            return seen++ * share % size < share;
        }
    }

    private static List<Object> key(Case each) {
        return List.of(each.kind(), each.strength(), each.visit());
    }

    /** Returns every case of these targets. */
    static Stream<Case> all(List<Survey.Target> targets) {
        return targets.stream().flatMap(target -> IntStream.range(0, target.visits().size()).boxed()
                .flatMap(index -> target.kinds().stream().map(FaultKind::valueOf)
                        .filter(kind -> FaultEvent.suits(kind, target.visits().get(index).operation()))
                        .flatMap(kind -> strengths(target.role(), target.visits().get(index), kind)
                                .map(strength -> new Case(target, index, kind, strength)))));
    }

    /** Returns a strength for each form of a fault that is tried before an operation. */
    private static Stream<Integer> strengths(Survey.Role role, Survey.Visit visit, FaultKind kind) {
        // Inside a reply, silence would fail most clients: the timeout of the JDK's HttpClient ends with the headers.
        if (role == Survey.Role.STUBS && (!visit.part().isOfStub() || (kind == FaultKind.SILENT_CONNECTION
                && (visit.part() != CallPart.STUB_REPLY || visit.isInsideReply())))) {
            return Stream.empty();
        }
        return switch (kind) {
            case DISK_ERROR -> Stream.of(100, FaultEvent.ONCE);
            case SLOW_STATEMENT -> Stream.of(100);
            case ERROR_REPLY -> (visit.part().isHttpRequest() ? ErrorReply.HTTP
                    : role == Survey.Role.DATABASE && visit.operation() == Operation.REPLY ? ErrorReply.SQL
                            : List.<ErrorReply>of())
                    .stream().map(ErrorReply::number);
            default -> Stream.of(0);
        };
    }

    /** Gives all groups the same share, and passes on what the small ones do not need. */
    private static void share(Collection<Group> groups, long limit) {
        long left = limit;
        int waiting = groups.size();
        for (var group : groups.stream().sorted(Comparator.comparingLong(each -> each.size)).toList()) {
            group.share = Math.min(group.size, Math.ceilDiv(left, waiting--));
            left -= group.share;
        }
    }

    /** Returns the cases to run, in the order of their operations. */
    List<Case> chosen() {
        return chosen;
    }

    /** Returns the number of pairs of a kind and a code location that got no case. */
    long untried() {
        return untried;
    }

    /** Returns the number of cases that were left out, by {@link Case#location}. */
    Map<String, Long> leftOut() {
        return leftOut;
    }
}
