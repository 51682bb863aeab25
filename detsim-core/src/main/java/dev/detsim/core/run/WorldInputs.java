package dev.detsim.core.run;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

/** The inputs of one world in a daemon, and its effects on the JVM. Only the world's carrier writes them, in real mode. */
final class WorldInputs extends DetsimInputs {
    private final Set<Input> inputs = new HashSet<>();
    private final Set<String> buggifyPlaces = new HashSet<>();

    /** The probes that a world has set in one of JaCoCo's arrays. JaCoCo keeps an array for as long as its class file stays the same. */
    @SuppressWarnings("ArrayRecordComponent") // It stands for JaCoCo's own array, and is never compared.
    private record Hits(boolean[] probes, BitSet indexes) {
        void add() {
            indexes.stream().forEach(index -> probes[index] = true);
        }
    }

    static void listen(Predicate<Input> listener) {
        endsWithWorld = index -> listener.test(codeOf(index));
    }

    private static Input codeOf(int index) {
        return new Input(Input.Kind.CODE, Objects.requireNonNull(DetsimProject.agent).nameOf(index));
    }

    /** Gives a new world its record, if this JVM is a daemon. */
    static void begin(DetsimWorld world) {
        if (endsWithWorld != null) {
            world.inputs = new WorldInputs();
        }
    }

    /** Adds the coverage of an ended world to that of the JVM, and passes its inputs to the {@link InputTracker}. */
    static void end(DetsimWorld world) {
        if (world.inputs instanceof WorldInputs own) {
            var effects = own.effects();
            effects.run();
            InputTracker.ended(own.inputs(), effects, world.hasLeftSimulation);
        }
    }

    /** Adds an input of the caller's world, if there is one. */
    static void add(Input input) {
        if (current() instanceof WorldInputs own) {
            own.inputs.add(input);
        }
    }

    /** Notes that the caller's world has reached a call of {@code Detsim.buggify}. */
    static void addBuggifyPlace(String place) {
        if (current() instanceof WorldInputs own) {
            own.buggifyPlaces.add(place);
        }
    }

    @Override
    protected void addNamed(String name) {
        inputs.add(new Input(Input.Kind.DECLARATIONS, name));
    }

    private Set<Input> inputs() {
        var all = new HashSet<>(inputs);
        for (int index = 0; index < classes(); index++) {
            if (hasRun(index)) {
                all.add(codeOf(index));
            }
        }
        return all;
    }

    private Runnable effects() {
        var coverage = new ArrayList<Hits>();
        for (int index = 0; index < classes(); index++) {
            boolean[] own = ownProbes(index);
            if (own != null) {
                var hits = new BitSet();
                for (int probe = 0; probe < own.length; probe++) {
                    hits.set(probe, own[probe]);
                }
                coverage.add(new Hits(Objects.requireNonNull(sharedProbes(index)), hits));
            }
        }
        var places = List.copyOf(buggifyPlaces);
        return () -> {
            coverage.forEach(Hits::add);
            places.forEach(BuggifyCoverage::reached);
        };
    }
}
