package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.Linearizability;
import dev.detsim.check.Verdict;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * Calls the methods of one object from several threads, and finds results that no sequential order of the calls explains. The model is a plain
 * object of the same type, which only one thread uses:
 *
 * <pre>{@code
 * new ObjectWorkload<Map<Integer, Integer>>(new MyConcurrentMap<>(), HashMap::new)
 *         .operation("put", (map, key, value) -> map.put(key, value))
 *         .operation("get", (map, key) -> map.get(key))
 *         .action("clear", map -> map.clear())
 *         .run(sim);
 * }</pre>
 *
 * <p>Each client makes 6 calls by default. Three of them start together with those of up to five other clients. The rest run one at a time, to fill
 * the object before and to inspect it afterward. Calls have no timeout, so one that blocks for good fails the test as a deadlock.
 * An operation that throws in every state fails the test too, because it checks nothing.
 *
 * <p>With {@code enumerate = "schedules"}, the test also searches the schedules of many small scenarios. Each has as many calls, but only a few
 * of them are concurrent. This finds bugs that are too rare for the seeds.
 *
 * @param <T> a type of both the object and its model
 */
public final class ObjectWorkload<T> extends Workload<WorkloadClient, String, Object> {
    private static final int CALLS = 6;
    private static final int CONCURRENT_CALLS = 3;
    /** Maximum number of clients that start together. The time of the check grows with the factorial of the calls that overlap. */
    private static final int LARGEST_GROUP = 6;
    /** Scenarios are chosen at random, so it takes several times as many as there are to meet most of them. */
    private static final int OVERSAMPLING = 4;
    private static final int MOST_SCENARIOS = 1_000_000;
    /** A search gives up after about this many calls of the model, which take a second or two. */
    private static final long MOST_MODEL_CALLS = 20_000_000;
    /** The steps that a search may take for each call in any case. One that never goes back needs fewer. */
    private static final int STEPS_PER_CALL = 30;
    private static final String UNDECIDED = "undecided";

    private final T object;
    private final Supplier<? extends T> models;
    private final ObjectModel<T> model;
    private final Map<String, Method<T>> methods = new LinkedHashMap<>();
    private int largestArgument = 4;

    /** An operation, with the number of arguments that it uses. */
    record Method<T>(String name, int arity, Methods.Operation2<T> body) {
    }

    /**
     * Creates the workload.
     *
     * @param object the object under test
     * @param model creates a new model in the object's initial state. It can be of the same class, and must be deterministic and never block
     */
    public ObjectWorkload(T object, Supplier<? extends T> model) {
        super(client -> new WorkloadClient() {
        });
        this.object = Objects.requireNonNull(object, "the object under test is [null]: expected an object");
        models = Objects.requireNonNull(model, "the model is [null]: expected a supplier, such as HashMap::new");
        this.model = new ObjectModel<>(models);
        options.operations = CALLS;
        options.duration = Duration.ofMillis(100);
    }

    /**
     * Adds an operation with no argument and a result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> operation(String name, Methods.Operation0<T> method) {
        return add(name, 0, (object, x, y) -> method.call(object));
    }

    /**
     * Adds an operation with one argument and a result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> operation(String name, Methods.Operation1<T> method) {
        return add(name, 1, (object, x, y) -> method.call(object, x));
    }

    /**
     * Adds an operation with two arguments and a result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> operation(String name, Methods.Operation2<T> method) {
        return add(name, 2, method);
    }

    /**
     * Adds an operation with no argument and no result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> action(String name, Methods.Action0<T> method) {
        return add(name, 0, (object, x, y) -> {
            method.call(object);
            return "ok";
        });
    }

    /**
     * Adds an operation with one argument and no result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> action(String name, Methods.Action1<T> method) {
        return add(name, 1, (object, x, y) -> {
            method.call(object, x);
            return "ok";
        });
    }

    /**
     * Adds an operation with two arguments and no result.
     *
     * @param name its name in reports
     * @param method calls it
     * @return this workload
     */
    public ObjectWorkload<T> action(String name, Methods.Action2<T> method) {
        return add(name, 2, (object, x, y) -> {
            method.call(object, x, y);
            return "ok";
        });
    }

    /**
     * Sets the range of the arguments, which begins at 1. A small range makes calls collide.
     *
     * @param largest the largest argument; 4 by default
     * @return this workload
     */
    public ObjectWorkload<T> arguments(int largest) {
        largestArgument = Options.atLeast(1, largest, "the largest argument");
        return this;
    }

    private ObjectWorkload<T> add(String name, int arity, Methods.Operation2<T> body) {
        if (methods.putIfAbsent(name, new Method<>(name, arity, body)) != null) {
            throw new IllegalArgumentException(
                    "there are two operations named [" + name + "]: expected a different name for each");
        }
        return this;
    }

    @Override
    Task<WorkloadClient, String, Object> next(Turn turn) {
        if (methods.isEmpty()) {
            throw new IllegalStateException(
                    "the workload has [0] operations: add some with operation(...) or action(...)");
        }
        var method = List.copyOf(methods.values()).get(turn.random().nextInt(methods.size()));
        int x = 1 + turn.random().nextInt(largestArgument);
        int y = 1 + turn.random().nextInt(largestArgument);
        String text = method.name + List.of("()", "(" + x + ")", "(" + x + ", " + y + ")").get(method.arity);
        var call = model.define(text, target -> method.body.call(target, x, y));
        return Task.query(text, client -> call.apply(object));
    }

    @Override
    double start(Turn turn) {
        int first = turn.ofRun().nextInt(Math.max(1, options.operations - CONCURRENT_CALLS));
        int groups = (options.clients + LARGEST_GROUP - 1) / LARGEST_GROUP;
        return turn.round() >= first && turn.round() < first + CONCURRENT_CALLS
                ? first + (double) (turn.client() % groups) * CONCURRENT_CALLS / groups
                : turn.round() + (double) turn.client() / options.clients;
    }

    /** Estimates the different scenarios, so that the search of a tiny workload ends. Each turn has one of the calls, and may be concurrent. */
    @Override
    int scenarios() {
        double calls = 0;
        for (var method : methods.values()) {
            calls += StrictMath.pow(largestArgument, method.arity);
        }
        return (int) Math.min(MOST_SCENARIOS,
                OVERSAMPLING * StrictMath.pow(2 * calls, (double) options.clients * options.operations));
    }

    @Override
    List<Anomaly> checkEffects(Evidence<WorkloadClient, String, Object> evidence) {
        // A model may block after more calls than a run makes, but even a tiny workload gets the sequences of a default one.
        int longest = Math.max(options.clients * options.operations, Options.CLIENTS * CALLS);
        return new ThrowingMethods<>(List.copyOf(methods.values()), models, largestArgument, longest)
                .check(evidence.operations(), evidence.run.sim);
    }

    @Override
    boolean isLocal() {
        return true;
    }

    @Override
    List<Anomaly> check(History<String, Object> history) {
        // Each step of a search may repeat all earlier calls on a new model.
        long calls = (long) options.clients * options.operations;
        long budget = Math.min(Linearizability.BUDGET, MOST_MODEL_CALLS / calls) + STEPS_PER_CALL * calls;
        var verdict = Linearizability.check(history, model, budget);
        if (verdict instanceof Verdict.Ok) {
            return List.of();
        }
        if (verdict instanceof Verdict.Unknown) {
            return checkWithMergedStates(history, budget);
        }
        // Merged states make the explanation cheap, but they can hide the violation.
        var merged = Linearizability.anomalies(history, model.merging());
        return merged.stream().anyMatch(anomaly -> !anomaly.kind().equals(UNDECIDED)) ? merged
                : Linearizability.anomalies(history, model);
    }

    /** Only an order that explains the history passes the run. Without one, a violation among equal models is the likely reason. */
    private List<Anomaly> checkWithMergedStates(History<String, Object> history, long budget) {
        var verdict = Linearizability.check(history, model.mergingByText(), budget);
        if (verdict instanceof Verdict.Ok) {
            return List.of();
        }
        if (verdict instanceof Verdict.Violation
                && Linearizability.check(history, model.merging(), budget) instanceof Verdict.Violation) {
            return Linearizability.anomalies(history, model.merging());
        }
        return List.of(new Anomaly(UNDECIDED, List.of(), UNDECIDED + ": the calls of [" + options.clients
                + "] clients with ["
                + options.operations + "] operations each have too many possible orders. Lower Workload.clients or"
                + " Workload.operations and run more seeds, raise Workload.duration, or give the model a toString that shows its state"));
    }
}
