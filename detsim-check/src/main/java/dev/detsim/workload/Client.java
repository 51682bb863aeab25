package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** One client of a running workload. Each of its turns has a fixed time, so removing one does not move the others relative to the faults. */
final class Client<C extends WorkloadClient, I, O> {
    /** The nanoseconds between two parts of a final task that makes progress, such as the polls of a long backlog. */
    private static final long SHORTEST_PAUSE = 100_000;
    /** The nanoseconds between two polls for late duplicates. A server may disconnect a client that is idle for much longer. */
    private static final long WATCH_PAUSE = 1_000_000_000;
    /** Takes the place of the number of a turn in the name of a final task. */
    private static final String FINAL = "final";

    final String name;
    final int index;
    private final Workload<C, I, O> workload;
    private final Options options;
    private final Sim sim;
    private final Tally tally;
    private final Suspects suspects;
    private final @Nullable Scenario scenario;
    private final long seed;
    private final ClientSymptoms symptoms;
    private final Sessions<C, I, O> sessions;
    private final Readers<C, I, O> readers;
    /** For each kind of task and each key that it writes, the latest task if that has thrown or timed out. */
    private final Map<List<String>, Failed<C, I, O>> failing = new LinkedHashMap<>();
    /** The next of the rounds that follow the timetable. */
    private int nextRound;

    /** A task that has thrown or timed out, with its name in plans. */
    record Failed<C, I, O>(String name, Task<C, I, O> task, Exception exception) {
    }

    Client(int index, WorkloadRun<C, I, O> run) {
        this.index = index;
        name = "client" + (index + 1);
        workload = run.workload;
        options = workload.options;
        sim = run.sim;
        tally = run.tally;
        suspects = run.suspects;
        readers = run.readers;
        scenario = run.scenario;
        seed = run.seed;
        nextRound = options.operations;
        symptoms = new ClientSymptoms(WorldAccess.of(run.sim), tally, true);
        var recorder = new Recorder<>(name, run, symptoms);
        sessions = new Sessions<>(name, index, options,
                () -> new Session<>(() -> run.workload.connector.connect(index), recorder, run.assertions));
    }

    /** Returns the open connection, or null. */
    @Nullable
    C connection() {
        return sessions.current().connection();
    }

    /** Returns the name by which plans list this client. The names of its operations begin with it. */
    String nameInPlans() {
        return options.episode == 0 ? name : "episode" + options.episode + "/" + name;
    }

    /** Takes the turns at their times. */
    boolean takeTurns(Timetable times) throws Exception {
        for (int round = 0; round < options.operations; round++) {
            if (!workload.isLocal() && now() >= times.timeOf(round + 1)) {
                continue;
            }
            var turn = turn(round);
            long due = times.timeOf(scenario == null ? workload.start(turn) : scenario.start(turn));
            var task = workload.next(turn);
            String number = Integer.toString(round + 1);
            boolean hasRun = sim.operation(nameOf(task, number), () -> {
                if (scenario == null) {
                    TimeUnit.NANOSECONDS.sleep(due - now());
                } else {
                    scenario.await(turn, due - now());
                }
                boolean isSuccess = perform(task, number).isSuccess();
                tally.add(task, isSuccess);
                if (isSuccess && task.readBack().isPresent()) {
                    readers.readBack(this, turn, task.readBack().get());
                }
            });
            tally.remove(hasRun ? 0 : 1);
        }
        return true;
    }

    /**
     * Takes further turns until one has succeeded, and enough in the whole run. Returns false if the deadline comes first. After a success, it
     * skips to a kind that has yet to recover, regardless of the deadline. After a failure, any kind may be needed, such as a poll of a full queue.
     */
    boolean recover(long deadline) throws InterruptedException {
        boolean hasSucceeded = false;
        boolean isSkipping = false;
        while (isSkipping || now() < deadline) {
            int round = nextRound++;
            var task = workload.next(turn(round));
            if (isSkipping && !tally.unrecovered().isEmpty() && !tally.unrecovered().contains(task.kind())) {
                continue;
            }
            boolean isSuccess = perform(task, Integer.toString(round + 1)).isSuccess();
            tally.add(task, isSuccess);
            hasSucceeded |= isSuccess;
            if (hasSucceeded && tally.isEnough()) {
                return true;
            }
            isSkipping = isSuccess && !tally.unrecovered().isEmpty();
            TimeUnit.NANOSECONDS.sleep(isSkipping ? 0 : pause());
        }
        return hasSucceeded && tally.isEnough();
    }

    /** Takes further turns, whether or not they succeed, as long as a condition on their number holds. */
    boolean keepTrying(IntPredicate isWanted) throws InterruptedException {
        for (int taken = 0; isWanted.test(taken); taken++) {
            performNext(workload::next);
            TimeUnit.NANOSECONDS.sleep(pause());
        }
        return true;
    }

    /** Takes the next turn of a kind, and returns whether it has succeeded. */
    boolean takeTurnOf(String kind) throws InterruptedException {
        return performNextOf(kind).isSuccess();
    }

    private Session.Result performNextOf(String kind) throws InterruptedException {
        while (!workload.next(turn(nextRound)).kind().equals(kind)) {
            nextRound++;
        }
        return performNext(workload::next);
    }

    private Session.Result performNext(Function<Turn, Task<C, I, O>> task) throws InterruptedException {
        int round = nextRound++;
        return perform(task.apply(turn(round)), Integer.toString(round + 1));
    }

    /** Returns whether the latest task of some kind, or the latest write to some key, has thrown or timed out. */
    boolean hasFailures() {
        return !failing.isEmpty();
    }

    /** Repeats each of those tasks until it succeeds. Returns the first one that does not, with its last exception. */
    Optional<Failed<C, I, O>> retryFailures(long deadline) throws InterruptedException {
        var byName = new LinkedHashMap<String, Failed<C, I, O>>();
        failing.values().forEach(failed -> byName.put(failed.name, failed));
        for (var failed : byName.values()) {
            var exception = retry(failed, withFewAttempts(deadline));
            if (exception.isPresent()) {
                return Optional.of(new Failed<>(failed.name, failed.task, exception.get()));
            }
        }
        return Optional.empty();
    }

    /** An ordinary turn follows each failure, because the task may need another one first, as a send to a full queue needs a poll. */
    private Optional<Exception> retry(Failed<C, I, O> failed, long deadline) throws InterruptedException {
        var target = failed.task.target();
        var exception = failed.exception;
        while (true) {
            var result = target.isPresent() ? performNext(target.get().retry()) : performNextOf(failed.task.kind());
            if (result.isSuccess()) {
                return Optional.empty();
            }
            exception = Objects.requireNonNullElse(result.exception(), exception);
            if (now() >= deadline) {
                return Optional.of(exception);
            }
            performNext(workload::next);
            TimeUnit.NANOSECONDS.sleep(pause());
        }
    }

    /** Performs each final task once, whether or not it succeeds. */
    boolean tryFinalTasks() throws InterruptedException {
        for (var task : workload.finalTasks()) {
            perform(task, FINAL);
        }
        return true;
    }

    /** Performs the final tasks, and returns false if one does not succeed in time. */
    boolean finish(List<Task<C, I, O>> tasks, long deadline) throws InterruptedException {
        for (var task : tasks) {
            if (!repeat(task, withFewAttempts(deadline))) {
                return false;
            }
        }
        return true;
    }

    /** Returns a deadline that gives a task a few attempts, even if it starts late. */
    private long withFewAttempts(long deadline) {
        return Math.max(deadline, now() + options.recovery.toNanos() / 10);
    }

    private boolean repeat(Task<C, I, O> task, long deadline) throws InterruptedException {
        for (var result = perform(task, FINAL); !result.isSuccess(); result = perform(task, FINAL)) {
            if (now() >= deadline) {
                return false;
            }
            TimeUnit.NANOSECONDS.sleep(result.exception() == null ? SHORTEST_PAUSE : pause());
        }
        return true;
    }

    /** Performs the final tasks now and then until {@code end}, whether or not they succeed. */
    boolean watch(long end) throws InterruptedException {
        while (now() < end) {
            TimeUnit.NANOSECONDS.sleep(Math.min(WATCH_PAUSE, end - now()));
            tryFinalTasks();
        }
        return true;
    }

    boolean close() throws InterruptedException {
        sessions.close();
        return true;
    }

    /** Returns the nanoseconds between two attempts after the faults: one round, if that allows 100 to 1,000 attempts. */
    private long pause() {
        long recovery = options.recovery.toNanos();
        return Math.min(Math.max(options.interval(), recovery / 1000), recovery / 100);
    }

    private String nameOf(Task<C, I, O> task, String number) {
        return nameInPlans() + "/" + number + " " + task.text();
    }

    private Session.Result perform(Task<C, I, O> task, String number) throws InterruptedException {
        String taskName = nameOf(task, number);
        suspects.starts(name, taskName, task.kind());
        symptoms.starts(task);
        var result = workload.isLocal() ? sessions.current().performHere(task) : sessions.perform(task);
        if (result.isSuccess()) {
            suspects.succeeded(name, task.kind());
            symptoms.succeeded();
        }
        var exception = result.exception();
        // A complete final read may still lack data. An incomplete one, such as a poll of a backlog, has made progress.
        if (exception == null && result.isSuccess() != number.equals(FINAL)) {
            WorldAccess.of(sim).operationSucceeded();
        }
        if (exception != null) {
            tally.threw(exception);
        }
        if (!number.equals(FINAL) || exception == null) {
            noteOutcome(task, exception == null ? null : new Failed<>(taskName, task, exception));
        }
        return result;
    }

    private void noteOutcome(Task<C, I, O> task, @Nullable Failed<C, I, O> failed) {
        for (String key : task.target().map(Task.Target::keys).orElse(List.of(""))) {
            failing.compute(List.of(task.kind(), key), (subject, earlier) -> failed);
        }
    }

    private Turn turn(int round) {
        return new Turn(index, round, (long) round * options.clients + index + 1, seed);
    }

    private long now() {
        return sim.now().toNanos();
    }
}
