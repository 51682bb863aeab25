package dev.detsim.core.world.handling;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.plan.ExpectedEffects.Row;
import dev.detsim.core.world.handling.EffectLog.Entry;
import dev.detsim.core.world.handling.OperationTracker.Operation;
import dev.detsim.core.world.handling.OperationTracker.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives from the effects of a run without an error what a run with an error must show. Use it in real mode. */
final class Expectations {
    /** The names of tables, topics, keys and paths whose writes are best effort. */
    private static final Pattern BEST_EFFORT =
            Pattern.compile("(?i)(?<![a-z])(metrics?|stats|statistics|telemetry|analytics|caches?)(?![a-z])");

    private final MainCode code;
    private final Map<String, List<Entry>> required = new LinkedHashMap<>();
    private final Map<Operation, List<Entry>> byOperation = new HashMap<>(); // never iterated
    /** The position of each effect among those of its kind. Two equal effects can be committed at the same time. */
    private final IdentityHashMap<Entry, Integer> positions = new IdentityHashMap<>(); // never iterated

    Expectations(MainCode code, List<Entry> entries) {
        this.code = code;
        for (Entry entry : entries) {
            List<Entry> ofKind = required.computeIfAbsent(entry.effect().kind(), _ -> new ArrayList<>());
            positions.put(entry, ofKind.size());
            ofKind.add(entry);
        }
        required.values().removeIf(ofKind -> ofKind.stream().noneMatch(entry -> entry.origin().step().isPresent())
                || ofKind.stream().anyMatch(this::isOptional));
        required.values().stream().flatMap(List::stream).filter(entry -> entry.origin().step().isPresent())
                .sorted(Comparator.comparingLong(entry -> stepOf(entry).sequence())).forEach(entry -> byOperation
                        .computeIfAbsent(stepOf(entry).operation(), _ -> new ArrayList<>()).add(entry));
    }

    private static Step stepOf(Entry entry) {
        return entry.origin().step().orElseThrow();
    }

    /** Returns whether the name of an effect says that it is best effort. */
    static boolean isBestEffort(SideEffect effect) {
        return BEST_EFFORT.matcher(effect.resource()).find();
    }

    private boolean isOptional(Entry entry) {
        SideEffect.Type type = entry.effect().type();
        return type == SideEffect.Type.UNKNOWN || entry.has(SideEffect.Trait.OPTIONAL) || isBestEffort(entry.effect())
                || (type == SideEffect.Type.KEY
                        && entry.origin().stack().main().stream().anyMatch(code::ignoresErrorsAt));
    }

    /** Returns the expectation for an error at a step. */
    ExpectedEffects at(Optional<Step> step) {
        Map<String, List<Entry>> own = step.map(this::effectsOf).orElse(List.of()).stream()
                .collect(Collectors.groupingBy(entry -> entry.effect().kind()));
        var rows = new ArrayList<Row>();
        required.forEach((kind, all) -> {
            var ofOperation = own.getOrDefault(kind, List.of());
            int count = EffectLog.count(ofOperation.stream());
            int upToLast =
                    ofOperation.stream().mapToInt(entry -> requireNonNull(positions.get(entry)) + 1).max().orElse(0);
            Entry shown = Stream.concat(ofOperation.stream(), all.stream())
                    .filter(entry -> entry.origin().step().isPresent()).findFirst().orElseThrow();
            rows.add(new Row(kind, EffectLog.count(all.stream().limit(upToLast)) - count, count,
                    EffectLog.count(all.stream()), placeOf(shown)));
        });
        return new ExpectedEffects(List.copyOf(rows));
    }

    private List<Entry> effectsOf(Step step) {
        return step.withParents().flatMap(this::effectsAround).toList();
    }

    /** A thread can enter the main code several times without being seen outside. Each repeat of the first effect therefore starts anew. */
    @SuppressWarnings("ReferenceEquality") // The effects of one batch have the same origin.
    private Stream<Entry> effectsAround(Step step) {
        List<Entry> all = byOperation.getOrDefault(step.operation(), List.of());
        var part = new ArrayList<Entry>();
        for (Entry entry : all) {
            boolean startsAnew = !part.isEmpty() && entry.origin() != part.getFirst().origin()
                    && stepOf(entry).stack() == stepOf(all.getFirst()).stack()
                    && entry.effect().kind().equals(all.getFirst().effect().kind());
            if (startsAnew && stepOf(entry).sequence() > step.sequence()) {
                break;
            } else if (startsAnew) {
                part.clear();
            }
            part.add(entry);
        }
        return part.stream();
    }

    /** Returns the innermost line at which an effect's stack parts from that of another effect, or else the outermost. A helper serves many operations. */
    private StackTraceElement placeOf(Entry entry) {
        OwnStack stack = entry.origin().stack();
        var others =
                effectsOf(stepOf(entry)).stream().filter(other -> !other.effect().kind().equals(entry.effect().kind()))
                        .flatMap(other -> other.origin().stack().main().stream()).distinct().toList();
        return stack.main().stream().filter(frame -> others.stream().anyMatch(
                other -> OwnStack.isSameMethod(frame, other) && frame.getLineNumber() != other.getLineNumber()))
                .findFirst().or(() -> stack.main().reversed().stream()
                        .filter(frame -> !frame.getMethodName().startsWith("doFilter")).findFirst())
                .orElse(stack.place());
    }
}
