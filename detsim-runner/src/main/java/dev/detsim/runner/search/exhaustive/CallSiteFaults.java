package dev.detsim.runner.search.exhaustive;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.CallFault;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.trace.CallSurvey;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.core.world.injection.Outages;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The faults that one call can suffer, as far as the test's fault kinds and its quorum allow them. */
final class CallSiteFaults {
    /** The kinds that are placed before a message as in the search of all operations. */
    private static final Set<FaultKind> ON_MESSAGES = EnumSet.of(FaultKind.SILENT_CONNECTION, FaultKind.RESET_ONE_WAY,
            FaultKind.ERROR_REPLY, FaultKind.SLOW_STATEMENT);

    private final SystemCall call;
    private final CallSurvey.Sample sample;
    private final Survey.Target target;
    private final Survey.Visit visit;

    /** The forms of actions, in the order in which a place gets them. Lasting errors and kills find the most bugs. */
    enum Form {
        LASTING_ERROR("an error"), KILL("a crash"), SINGLE_ERROR("an error"), STALL("a stall"), SLOW_ERROR("an error"),
        MESSAGE_FAULT("an error"), POWER_FAILURE("a crash");

        /** Faults of one type on one file or socket mostly hit the same bug. */
        final String type;

        Form(String type) {
            this.type = type;
        }
    }

    /** One fault before a call, or a stall and then an error. */
    record Action(Form form, List<FaultCases.Case> parts, String noun) {
        /** Names it. The name is the same at all calls. */
        Action(Form form, FaultCases.Case... parts) {
            this(form, List.of(parts),
                    Stream.of(parts).map(FaultCases.Case::noun).collect(Collectors.joining(" and ")).intern());
        }

        /** Returns its name with the code location. */
        String location() {
            return (parts.size() > 1 ? parts.getFirst().noun() + " and " : "") + parts.getLast().location();
        }
    }

    CallSiteFaults(SystemCall call, CallSurvey.Sample sample) {
        this.call = call;
        this.sample = sample;
        target = sample.target();
        visit = target.visits().getFirst();
    }

    /** Returns all actions. */
    List<Action> actions() {
        if (call == SystemCall.END) {
            return crashes().filter(_ -> sample.mayDisable()).limit(1).toList();
        }
        var errors = errors();
        var slowError = stall().flatMap(stall -> errors.stream().limit(call.isOfDisk() ? 1 : 0)
                .map(error -> new Action(Form.SLOW_ERROR, stall, of(error))));
        var onMessages = FaultCases.all(List.of(target)).filter(each -> ON_MESSAGES.contains(each.kind()))
                .map(each -> new Action(Form.MESSAGE_FAULT, each));
        return Stream
                .of(errors.stream()
                        .map(error -> new Action(error.isOnce() ? Form.SINGLE_ERROR : Form.LASTING_ERROR, of(error))),
                        stall().map(stall -> new Action(Form.STALL, stall)), slowError, onMessages, crashes())
                .flatMap(actions -> actions)
                .filter(action -> sample.mayDisable()
                        || action.parts.stream().noneMatch(part -> part.fault().disables()))
                .toList();
    }

    /** A lasting error on the replies of a dependency would hit the test's own calls too. */
    private List<CallFault> errors() {
        return CallFault.errorsOf(call).stream()
                .filter(fault -> allows(fault.kind()) && (fault.isOnce() || !sample.isReply())).toList();
    }

    private Stream<FaultCases.Case> stall() {
        boolean isAllowed = allows(FaultKind.PAUSE) || (call.isOfDisk() && allows(FaultKind.DISK_STALL));
        return Stream.of(of(CallFault.STALL))
                .filter(_ -> isAllowed && target.role() == Survey.Role.PROGRAM && visit.operation() != Operation.REPLY);
    }

    private Stream<Action> crashes() {
        return Stream.of(FaultKind.KILL, FaultKind.POWER_OFF)
                .filter(kind -> allows(kind) && target.role() != Survey.Role.STUBS)
                .map(kind -> new Action(kind == FaultKind.KILL ? Form.KILL : Form.POWER_FAILURE,
                        new FaultCases.Case(target, 0, kind, 0)));
    }

    private boolean allows(FaultKind kind) {
        return target.kinds().contains(kind.name());
    }

    private FaultCases.Case of(CallFault fault) {
        return new FaultCases.Case(target, 0, fault.kind(), 0, Optional.of(fault));
    }

    /** Returns the faults of an action. {@code random}, from 0 to 1, chooses their durations; without it, they have the usual ones. */
    static List<FaultEvent> faults(Action action, CallSurvey.Sample sample, Optional<Double> random) {
        long ordinary = Outages.LONGEST_ORDINARY * sample.target().duration();
        return action.parts().stream().map(FaultCases.Case::fault).map(fault -> {
            if (fault.ofCall().flatMap(CallFault::error).isPresent()) {
                return fault.lasting(fault.ofCall().get().isOnce() ? fault.duration() : ordinary);
            }
            long usual = fault.ofCall().isPresent() ? ordinary : fault.duration();
            long longest = fault.ofCall().isPresent() ? sample.longest() : ordinary;
            return fault.lasting(
                    random.map(unit -> between(usual / Outages.LONGEST_ORDINARY, longest, unit)).orElse(usual));
        }).toList();
    }

    /** Returns whole milliseconds, in nanoseconds. Each order of magnitude is equally likely. */
    private static long between(long least, long most, double unit) {
        double nanos = least * StrictMath.pow((double) most / Math.max(1, least), unit);
        return TimeUnit.MILLISECONDS.toNanos((long) Math.ceil(nanos / TimeUnit.MILLISECONDS.toNanos(1)));
    }
}
