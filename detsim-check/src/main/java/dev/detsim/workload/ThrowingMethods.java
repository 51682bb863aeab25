package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.core.trace.CounterNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Finds an operation of an {@link ObjectWorkload} that always throws. It agrees with a model that throws too, and so tests nothing.
 *
 * <p>One run is too short to tell it from an operation such as {@code pop}, which throws only in some states. This class therefore searches
 * for calls on a new model after which the operation returns. The search does not depend on the seed, so all seeds agree on its result. If the
 * operation can return, but does so in no seed, the runner fails the sweep by the counters.
 *
 * @param longest maximum number of calls before the operation
 */
record ThrowingMethods<T>(List<ObjectWorkload.Method<T>> methods, Supplier<? extends T> models, int largestArgument,
        int longest) {
    /** The number of calls after which the search gives up; about as many as in 3,000 default seeds. */
    private static final int MOST_CALLS = 50_000;

    /** Counts how the calls have ended, and returns an anomaly for the first operation that can only throw. */
    List<Anomaly> check(List<Operation<String, Object>> calls, Sim sim) {
        var returning = new TreeSet<String>();
        var throwing = new LinkedHashMap<String, Operation<String, Object>>();
        for (var call : calls) {
            String name = call.input().substring(0, call.input().lastIndexOf('('));
            if (call.outcome() instanceof Outcome.Returned<Object> returned
                    && returned.output() instanceof ObjectModel.Thrown thrown) {
                WorldAccess.of(sim).count(CounterNames.WORKLOAD_THROWS + name + " " + thrown.type());
                throwing.putIfAbsent(name, call);
            } else {
                WorldAccess.of(sim).count(CounterNames.WORKLOAD_RETURNS + name);
                returning.add(name);
            }
        }
        var anomalies = new ArrayList<Anomaly>();
        for (var method : methods) {
            var call = throwing.get(method.name());
            if (call != null && !returning.contains(method.name()) && anomalies.isEmpty()) {
                WorldAccess.of(sim).check(
                        () -> alwaysThrown(method).ifPresent(thrown -> anomalies.add(anomaly(method, call, thrown))));
            }
        }
        return anomalies;
    }

    private static Anomaly anomaly(ObjectWorkload.Method<?> method, Operation<String, Object> call, Exception thrown) {
        return new Anomaly(Evidence.NOTHING_CHECKED, List.of(call.invoked()), Evidence.NOTHING_CHECKED
                + ": every call of the operation [" + method.name() + "] throws, in the object and in its model"
                + "\n  expected it to return in some state. Prepare both objects, add the operations that it needs, or raise"
                + " Workload.operations. If it must throw, catch the exception and return its class"
                + "\n  " + call + "\n  last exception of the model: " + thrown);
    }

    /** Returns the last exception of the method; empty if it has returned. */
    private Optional<Exception> alwaysThrown(ObjectWorkload.Method<T> target) {
        var random = new SplittableRandom(0);
        int left = MOST_CALLS;
        while (true) {
            int length = smallMoreOften(random, longest + 1) - 1;
            var thrown = callAfterOthers(target, length, random);
            left -= length + 1;
            if (thrown.isEmpty() || left <= 0) {
                return thrown;
            }
        }
    }

    /** Each sequence uses only some methods and a few arguments. That reaches states such as a long list, or a key that is present. */
    private Optional<Exception> callAfterOthers(ObjectWorkload.Method<T> target, int length, SplittableRandom random) {
        var some = random.ints(smallMoreOften(random, 2 * methods.size()), 0, methods.size()).toArray();
        var arguments =
                random.ints(smallMoreOften(random, 2 * length + 2), 0, largestArgument).map(x -> x + 1).toArray();
        T model = models.get();
        for (int step = 0; step < length; step++) {
            call(methods.get(oneOf(some, random)), model, oneOf(arguments, random), oneOf(arguments, random));
        }
        return call(target, model, oneOf(arguments, random), oneOf(arguments, random));
    }

    private Optional<Exception> call(ObjectWorkload.Method<T> method, T model, int x, int y) {
        try {
            method.body().call(model, x, y);
            return Optional.empty();
        } catch (Exception e) {
            FailedAssertions.throwFrom(e);
            return Optional.of(e);
        }
    }

    /** Returns a number from 1 to {@code most}, whose logarithm is uniform. */
    private static int smallMoreOften(SplittableRandom random, int most) {
        return (int) StrictMath.pow(most + 1.0, random.nextDouble());
    }

    private static int oneOf(int[] values, SplittableRandom random) {
        return values[random.nextInt(values.length)];
    }
}
