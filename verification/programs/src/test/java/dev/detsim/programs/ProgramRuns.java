package dev.detsim.programs;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** The main class of a {@link Jvm}. */
final class ProgramRuns {
    /** The first run of a library in a JVM rewrites its classes. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    /** Precedes the failure of a run in its result. */
    static final String FAILED = "failed by ";
    /** Precedes each thread that a run has left behind in its result. */
    static final String LEFTOVER = "left behind ";

    private ProgramRuns() {
    }

    /** Writes a line for each seed of each program: file, seeds, how many worlds at once or 0 for none, names. */
    public static void main(String[] args) throws Exception {
        nameSystem();
        int seeds = Integer.parseInt(args[1]);
        int worlds = Integer.parseInt(args[2]);
        List<Callable<ProgramRun>> runs = new ArrayList<>();
        for (String name : List.of(args).subList(3, args.length)) {
            for (long seed = 0; seed < seeds; seed++) {
                long s = seed;
                runs.add(() -> worlds == 0 ? new ProgramRun(name, s, result(name, s), "") : world(name, s));
            }
        }
        try {
            Files.write(Path.of(args[0]), lines(runs, Math.max(1, worlds)));
        } catch (ExecutionException e) {
            // A library may have replaced the handler of uncaught exceptions, and its threads would keep the JVM alive.
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0); // On a plain JVM some programs leave threads behind.
    }

    /** Some programs write the system's name into their files, or do without what it lacks; detsim needs the real one until a world has run. */
    private static void nameSystem() {
        String name = System.getProperty("programs.system");
        if (name != null) {
            Worlds.run(RunOptions.of(0), _ -> {});
            System.setProperty("os.name", name);
        }
    }

    private static List<String> lines(List<Callable<ProgramRun>> runs, int atOnce) throws Exception {
        List<String> lines = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(atOnce)) {
            for (Future<ProgramRun> run : pool.invokeAll(runs)) {
                lines.add(run.get().line());
            }
        }
        return lines;
    }

    private static ProgramRun world(String name, long seed) {
        List<String> results = new ArrayList<>();
        RunResult run = Worlds.run(RunOptions.of(seed).watched(PATIENCE), sim -> results.add(switch (program(name)) {
            case Service service -> Outages.run(sim, service);
            case Store store -> PowerLosses.run(sim, store);
            case Program program -> program.run(seed);
        }));
        run.failure().ifPresent(Throwable::printStackTrace);
        run.failure().map(failure -> FAILED + failure).ifPresent(results::add);
        run.leftovers().forEach(thread -> results.add(LEFTOVER + thread));
        return new ProgramRun(name, seed, String.join(", ", results), Long.toHexString(run.hash()));
    }

    private static String result(String name, long seed) throws Exception {
        return program(name).run(seed);
    }

    private static Program program(String name) throws ReflectiveOperationException {
        Class<?> program = Class.forName(Program.class.getPackageName() + "." + name + Program.class.getSimpleName());
        return (Program) program.getConstructor().newInstance();
    }
}
