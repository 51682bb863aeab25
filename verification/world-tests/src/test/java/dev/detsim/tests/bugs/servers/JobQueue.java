package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** Gives jobs to workers, and to another one if a worker takes too long. If it was only slow, the job counts twice. */
class JobQueue implements Service {
    private static final int JOBS = 3;
    private static final long RETRY = TimeUnit.MILLISECONDS.toNanos(25);
    private final Queue<String> waiting = new ArrayDeque<>(List.of("a", "b", "c"));
    private final Map<String, Long> taken = new HashMap<>();
    private int paid;

    @Override
    public synchronized String answer(String request) {
        if (request.equals("paid")) {
            return "" + paid;
        }
        if (request.equals("next")) {
            return next();
        }
        paid += counts(taken.remove(request) != null) ? 1 : 0;
        return "thanks";
    }

    private String next() {
        String job = waiting.poll();
        if (job == null) {
            return taken.isEmpty() ? "none" : "later";
        }
        taken.put(job, System.nanoTime());
        return job;
    }

    @Override
    public synchronized void tick() {
        List<String> late = taken.keySet().stream().filter(job -> System.nanoTime() - taken.get(job) > RETRY).toList();
        taken.keySet().removeAll(late);
        waiting.addAll(late);
    }

    boolean counts(boolean expected) {
        return true;
    }

    /** Counts a job once, whoever does it first. */
    static final class Right extends JobQueue {
        @Override
        boolean counts(boolean expected) {
            return expected;
        }
    }

    static void use(Client server) throws Exception {
        Crew.run(2, () -> work(server));
        String paid = server.ask("paid");
        Crew.check(paid.equals("" + JOBS), paid + " jobs are paid instead of " + JOBS);
    }

    private static void work(Client server) throws Exception {
        for (String job = server.ask("next"); !job.equals("none"); job = server.ask("next")) {
            Thread.sleep(1);
            if (!job.equals("later")) {
                server.ask(job);
            }
        }
    }
}
