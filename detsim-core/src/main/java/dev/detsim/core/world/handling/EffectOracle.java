package dev.detsim.core.world.handling;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.plan.ExpectedEffects.Row;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.world.handling.EffectLog.Entry;
import dev.detsim.core.world.handling.OperationTracker.Operation;
import dev.detsim.core.world.handling.OperationTracker.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the side effects of a run with those that its test has without the error. The disturbed operation must have all of its effects,
 * or none. Use it in real mode.
 */
record EffectOracle(MainCode code, EffectLog log, List<Row> rows, ErrorPath error, Verdicts verdicts) {
    /** The write with which a relay marks the row of an outbox as sent. */
    private static final Pattern SENT_FROM_OUTBOX =
            Pattern.compile("(update|delete from) \\S*(outbox|publication)\\S*");

    /** A kind of effect whose count is wrong. */
    record Difference(HandlingOracle oracle, Row row, int count) {
    }

    private Stream<Entry> entriesOf(Row row) {
        return log.entriesOf(row.kind()).stream();
    }

    /** Returns how many of the operation's effects of a kind are there. A retry in any thread can have made up for them. */
    private int present(Row row) {
        return Math.clamp(EffectLog.count(entriesOf(row)) - row.earlier(), 0, row.own());
    }

    /** Returns the kinds of which the operation lacks some effects. */
    List<Row> missing() {
        return rows.stream().filter(row -> present(row) < row.own()).toList();
    }

    /** Returns the worst difference at this moment. */
    Optional<Difference> look() {
        Predicate<Entry> isUsual = usualEffects();
        return lookForMissing().or(() -> rows.stream()
                .map(row -> new Difference(HandlingOracle.TWICE, row, repeats(row, isUsual)))
                .filter(found -> found.count > found.row.total() && !isUndone(found.row)).findFirst());
    }

    private Optional<Difference> lookForMissing() {
        List<Row> missing = missing();
        if (missing.isEmpty() || missing.stream().anyMatch(row -> SENT_FROM_OUTBOX.matcher(row.kind()).matches())
                || reactions().anyMatch(this::mayCompensate)) {
            return Optional.empty();
        }
        HandlingOracle oracle;
        if (isAcknowledgedToBroker() || isAcknowledgedToCaller()) {
            oracle = HandlingOracle.ACKNOWLEDGED;
        } else if (rows.stream().anyMatch(this::hasBegun)) {
            oracle = HandlingOracle.PARTIAL;
        } else if (latestPoll().isPresent()) {
            oracle = HandlingOracle.THREAD;
        } else {
            return Optional.empty();
        }
        return Optional.of(new Difference(oracle, missing.getFirst(), present(missing.getFirst())));
    }

    private Stream<Operation> operations() {
        return error.step.stream().flatMap(Step::withParents).map(Step::operation);
    }

    /** Returns the time of the latest poll, if a consumer has started the operation. */
    Optional<Long> latestPoll() {
        return operations().flatMap(operation -> log.latestPoll(operation.thread).stream()).findFirst();
    }

    /** A later operation of the test can have effects of the same kind. */
    private boolean hasBegun(Row row) {
        return present(row) > 0 && entriesOf(row).flatMap(entry -> entry.origin().step().stream())
                .anyMatch(other -> operations().anyMatch(own -> own.entry.equals(other.operation().entry)));
    }

    private boolean isAcknowledgedToBroker() {
        return operations().anyMatch(operation -> log.hasAcknowledged(operation.thread, operation.startNanos));
    }

    /**
     * A handler that does more than log may have told the caller, and so may a future that the main code returns. Code that goes on to commit,
     * however, takes its earlier writes for stored.
     */
    private boolean isAcknowledgedToCaller() {
        if (operations().noneMatch(operation -> operation.hasCaller) || error.hasLeftMainCode()
                || error.hasThrownLater) {
            return false;
        } else if (log.hasRolledBackSilently(error.thread, error.nanos)) {
            return true;
        }
        return !error.hasReactedLater && error.absorber().map(handler -> !handler.reacts()).orElseGet(
                () -> error.isUnnoticed() && error.stack.main().stream().noneMatch(code::returnsFuture));
    }

    /** Returns the service's effects after the error that the run without it does not have. */
    private Stream<Entry> reactions() {
        Predicate<Entry> isUsual = usualEffects();
        Set<String> own = kinds(row -> row.own() > 0);
        Set<String> surplus = kinds(row -> EffectLog.count(entriesOf(row)) > row.total());
        return log.entries().stream().filter(entry -> {
            OwnStack stack = entry.origin().stack();
            boolean mayBeOfTest = !stack.own().isEmpty() || entry.effect().type() == SideEffect.Type.REQUEST;
            boolean mayDiffer = entry.has(SideEffect.Trait.UNREADABLE) && entry.has(SideEffect.Trait.REPEATABLE)
                    && surplus.contains(entry.effect().kind());
            return entry.nanos() >= error.nanos && (entry.origin().step().isPresent() || !mayBeOfTest)
                    && (!isUsual.test(entry) || isReversal(entry, own) || mayDiffer)
                    && !Expectations.isBestEffort(entry.effect());
        });
    }

    /** Returns whether the operation changes a resource of its own in another way than usual, as when it puts a job back into its queue. */
    @SuppressWarnings("ReferenceEquality")
    private boolean isReversal(Entry entry, Set<String> ownKinds) {
        return !ownKinds.contains(entry.effect().kind()) && !ownKinds.contains(entry.effect().olderKind())
                && entry.origin().step().filter(step -> operations().anyMatch(own -> own == step.operation()))
                        .isPresent()
                && ownKinds.stream().anyMatch(entry.effect()::hasResourceOf);
    }

    private Set<String> kinds(Predicate<Row> wanted) {
        return rows.stream().filter(wanted).map(Row::kind).collect(Collectors.toSet());
    }

    /**
     * Returns a test for the effects that the run without the error has too. An older plan may have other shapes for them, so there the
     * expected number of effects of each kind stand for that run.
     */
    private Predicate<Entry> usualEffects() {
        if (verdicts.isUsual(EffectLog.WHOLE_MESSAGES)) {
            return entry -> verdicts.isUsual(entry.shape());
        }
        Set<String> shapes = rows.stream().flatMap(row -> entriesOf(row).limit(row.total())).map(Entry::shape)
                .collect(Collectors.toSet());
        return entry -> entry.effect().type() == SideEffect.Type.UNKNOWN || shapes.contains(entry.shape())
                || verdicts.isUsual(entry.shape());
    }

    /** A compensation, a dead letter and a note for a later retry all count. A counter of failures does not. */
    private boolean mayCompensate(Entry reaction) {
        return reaction.effect().type() != SideEffect.Type.KEY
                || rows.stream().anyMatch(row -> row.own() > 0 && reaction.effect().hasResourceOf(row.kind()));
    }

    /** Returns the number of effects of a kind that must not be repeated. */
    private int repeats(Row row, Predicate<Entry> isUsual) {
        return EffectLog.count(entriesOf(row)
                .filter(entry -> !entry.has(SideEffect.Trait.REPEATABLE)).filter(isUsual));
    }

    private boolean isUndone(Row row) {
        boolean isRequest = entriesOf(row).anyMatch(entry -> entry.effect().type() == SideEffect.Type.REQUEST);
        return reactions().anyMatch(reaction -> isRequest ? reaction.effect().type() == SideEffect.Type.REQUEST
                : reaction.effect().hasResourceOf(row.kind()));
    }

    /** Returns the description of a difference, followed by a table of the operation's effects. */
    List<String> describe(Difference found) {
        boolean isTwice = found.oracle == HandlingOracle.TWICE;
        var shown = rows.stream().filter(row -> row.own() > 0 || row.equals(found.row)).toList();
        String format = "%-" + shown.stream().mapToInt(row -> Math.max(6, row.kind().length())).max().orElseThrow()
                + "s  %8s  %5s  %s";
        var lines = new ArrayList<>(List.of(switch (found.oracle) {
            case TWICE -> "an effect is repeated, and no idempotency key identifies the repeat";
            case PARTIAL -> "some effects are there, and others never come";
            case THREAD -> "the consumer polls no more, and the effects of its record never come";
            default -> (isAcknowledgedToBroker() ? "the consumer commits its offset" : "the caller gets no error")
                    + ", but an effect never comes";
        }, format.formatted("effect", "no error", "error", "caused by")));
        shown.forEach(row -> lines.add(format.formatted(row.kind(), isTwice ? row.total() : row.own(),
                isTwice ? EffectLog.count(entriesOf(row)) : present(row), Location.brief(row.place()))));
        return lines;
    }
}
