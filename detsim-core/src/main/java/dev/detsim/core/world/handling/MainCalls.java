package dev.detsim.core.world.handling;

import dev.detsim.core.plan.ExpectedEffects;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.HandlingSurvey;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/** Counts the I/O calls of the main code, and lists their distinct stacks. Use it in real mode. */
final class MainCalls {
    /** A stack with so many calls may fail as often in a row without being retried. */
    static final int FREQUENT = 100;

    private final MainCode code;
    private final Clock clock;
    private final Map<String, Integer> counts = new HashMap<>(); // never iterated
    private final Map<StackTraceElement, String> methods = new HashMap<>(); // never iterated
    private final Map<Long, Site> sites = new LinkedHashMap<>();
    private final Map<String, Long> costs = new LinkedHashMap<>();
    private String test = "";
    private long testStart;

    private static final class Site {
        final SystemCall call;
        final OwnStack stack;
        final boolean isInBackground;
        final Set<String> tests = new LinkedHashSet<>();
        final Sample first;
        Sample middle;
        Sample last;
        int visits;

        Site(SystemCall call, OwnStack stack, Sample first, boolean isInBackground) {
            this.isInBackground = isInBackground;
            this.call = call;
            this.stack = stack;
            this.first = first;
            middle = first;
            last = first;
        }
    }

    /** One call of a stack. {@code number} is its position among the calls with its name in its method. */
    record Sample(int number, Optional<OperationTracker.Step> step, long nanos) {
    }

    MainCalls(MainCode code, Clock clock) {
        this.code = code;
        this.clock = clock;
    }

    /** Notes that a test or a container runs from now on. */
    void enter(String id) {
        costs.merge(test, clock.steps() - testStart, Long::sum);
        test = id;
        testStart = clock.steps();
    }

    /** Returns the ID of the test or container that runs; empty if there is none. */
    String test() {
        return test;
    }

    /** Counts a call, and returns its number among those with its name in its method. */
    int count(SystemCall call, OwnStack stack) {
        return counts.merge(call.word() + " " + methodOf(stack), 1, Integer::sum);
    }

    /** Returns the innermost method of the main code on a stack. */
    String methodOf(OwnStack stack) {
        return methods.computeIfAbsent(stack.place(), Location::method);
    }

    /** Counts and lists a call. */
    void list(SystemCall call, Delegations.Origin origin, BooleanSupplier isInBackground) {
        OwnStack stack = origin.stack();
        var sample = new Sample(count(call, stack), origin.step(), clock.now());
        Site site = sites.computeIfAbsent(Draws.key(stack.id(), call.name()),
                _ -> new Site(call, stack, sample, isInBackground.getAsBoolean()));
        site.middle = Integer.bitCount(++site.visits) == 1 ? sample : site.middle;
        site.last = sample;
        site.tests.add(test);
        costs.merge(test, 1L, Long::sum);
    }

    List<HandlingSurvey.Site> sites(Function<Sample, ExpectedEffects> effects) {
        return sites.entrySet().stream().map(entry -> {
            Site site = entry.getValue();
            var samples = Stream.of(site.first, site.middle, site.last).distinct().toList();
            return new HandlingSurvey.Site(entry.getKey(), site.call, site.stack.place(), site.isInBackground,
                    samples.stream().map(Sample::number).toList(),
                    samples.stream().map(effects).map(ExpectedEffects::toString).toList(), List.copyOf(site.tests));
        }).toList();
    }

    Map<String, Long> costs() {
        return new LinkedHashMap<>(costs);
    }

    /** Returns the directories and jars of the main classes on the listed stacks. */
    List<String> outputs() {
        return sites.values().stream().flatMap(site -> site.stack.main().stream()).map(code::outputOf).distinct()
                .toList();
    }

    /** Returns the keys of the stacks that are {@link #FREQUENT}. */
    Stream<String> frequent() {
        return sites.values().stream().filter(site -> site.visits >= FREQUENT && !site.call.errors().isEmpty())
                .map(site -> keyOf(site.call, site.stack));
    }

    /** Returns a text for a call and the methods on its stack. */
    static String keyOf(SystemCall call, OwnStack stack) {
        return call.word() + stack.main().stream().map(Location::method).toList();
    }
}
