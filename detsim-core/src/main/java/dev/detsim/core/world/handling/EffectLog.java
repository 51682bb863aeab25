package dev.detsim.core.world.handling;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.effect.SideEffect.Trait;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Location;
import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The side effects of a run, in the order in which the servers have committed them. Use it in real mode. */
final class EffectLog {
    /** The shape that every run with effects has. An older plan lacks it, and has the shapes of shortened messages. */
    static final String WHOLE_MESSAGES = "whole messages";

    private final Clock clock;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, List<Entry>> byKind = new HashMap<>(); // never iterated
    private final Set<String> keys = new HashSet<>(); // never iterated
    private final Set<String> opaque = new TreeSet<>();
    /** The same for the sockets that the main code uses without a library. */
    private final Set<String> ownProtocols = new TreeSet<>();
    private final Set<String> opaqueShapes = new HashSet<>(); // never iterated
    // These maps have the latest time for each thread's number, and are never iterated.
    private final Map<Integer, Long> acknowledgements = new HashMap<>();
    private final Map<Integer, Long> polls = new HashMap<>();
    private final Map<Integer, Long> silentRollbacks = new HashMap<>();

    /** An effect, with the thread and the code that have requested it. */
    record Entry(SideEffect effect, Delegations.Origin origin, long nanos) {
        /** Returns a text that is equal for effects that differ only in their generated values. */
        String shape() {
            return effect.kind() + " " + effect.words();
        }

        boolean has(Trait trait) {
            return effect.traits().contains(trait);
        }
    }

    EffectLog(Clock clock) {
        this.clock = clock;
    }

    /** Adds an effect, unless it has the idempotency key of an earlier one. Any of {@code senders} may be a consumer's thread. */
    void add(SideEffect effect, Delegations.Origin origin, List<SimThread> senders) {
        var entry = new Entry(effect, origin, clock.now());
        switch (effect.type()) {
            case ACKNOWLEDGEMENT -> senders.forEach(thread -> acknowledgements.put(thread.number, clock.now()));
            case POLL -> senders.forEach(thread -> polls.put(thread.number, clock.now()));
            case SILENT_ROLLBACK -> silentRollbacks.put(origin.thread().number, clock.now());
            case UNKNOWN -> addUnknown(entry);
            case TABLE, KEY, RECORD, REQUEST -> {
                if (origin.step().isEmpty() && origin.stack().isOfMain()) {
                    opaque.add(effect.kind() + ", in a thread that may work for several operations");
                }
                if (effect.key().isEmpty() || keys.add(effect.kind() + " " + effect.key())) {
                    entries.add(entry);
                    Stream.of(effect.kind(), effect.olderKind()).distinct()
                            .forEach(kind -> byKind.computeIfAbsent(kind, _ -> new ArrayList<>()).add(entry));
                }
            }
        }
    }

    private void addUnknown(Entry entry) {
        OwnStack stack = entry.origin.stack();
        if (stack.isOfMain()) {
            (stack.isInLibrary() ? opaque : ownProtocols)
                    .add(entry.effect.kind() + ", at " + Location.brief(stack.place()));
            if (entry.origin.step().isPresent() && stack.isInLibrary() && opaqueShapes.add(entry.shape())) {
                entries.add(entry);
            }
        }
    }

    List<Entry> entries() {
        return entries;
    }

    /** Returns the effects of a kind, as a plan spells it. */
    List<Entry> entriesOf(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    /** Returns the shapes of all effects. */
    Stream<String> shapes() {
        return entries.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(WHOLE_MESSAGES), entries.stream().map(Entry::shape));
    }

    boolean hasEffectOfMainCode() {
        return entries.stream().anyMatch(entry -> entry.origin.step().isPresent());
    }

    /** Returns the number of rows, records or requests in some entries. */
    static int count(Stream<Entry> entries) {
        return (int) Math.min(entries.mapToLong(entry -> entry.effect.count()).sum(), 999_999_999);
    }

    /** Returns whether a consumer's thread has committed its position since some time. */
    boolean hasAcknowledged(SimThread thread, long sinceNanos) {
        return acknowledgements.getOrDefault(thread.number, -1L) >= sinceNanos;
    }

    /** Returns whether a thread's commit has discarded its writes without an error since some time. */
    boolean hasRolledBackSilently(SimThread thread, long sinceNanos) {
        return silentRollbacks.getOrDefault(thread.number, -1L) >= sinceNanos;
    }

    /** Returns the time of a thread's latest poll; empty if it is no consumer. */
    Optional<Long> latestPoll(SimThread thread) {
        return Optional.ofNullable(polls.get(thread.number));
    }

    /**
     * Returns the main code's statements and protocols that were not understood, and its effects that belong to no operation. A protocol that the
     * main code implements is listed only if there are effects to compare.
     */
    List<String> opaque() {
        return Stream.concat(opaque.stream(), hasEffectOfMainCode() ? ownProtocols.stream() : Stream.empty()).distinct()
                .toList();
    }
}
