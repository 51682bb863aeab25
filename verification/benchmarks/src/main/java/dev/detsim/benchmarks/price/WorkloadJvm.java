package dev.detsim.benchmarks.price;

import dev.detsim.Sim;
import dev.detsim.Simulator;
import java.lang.reflect.Method;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Runs a workload under consecutive seeds, and prints the mean CPU time and steps of each batch. It uses only API that old commits have too. */
final class WorkloadJvm {
    private final Object workload;
    private final Method method;
    private final boolean allowsFailures;
    private long nextSeed;
    private long failed;
    /** The value that the workload returned in its last seed. */
    private @Nullable Object result;

    private WorkloadJvm(String name, boolean isSimulated, boolean allowsFailures) throws ReflectiveOperationException {
        this.allowsFailures = allowsFailures;
        String[] parts = name.split("#", 2);
        Class<?> type = Class.forName(parts[0]);
        var constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        workload = constructor.newInstance();
        method = isSimulated ? type.getDeclaredMethod(parts[1], Sim.class) : type.getDeclaredMethod(parts[1]);
        method.setAccessible(true);
    }

    /** Takes {@code class#method}, and {@code plain}, {@code world}, or {@code failures} for a world whose seeds may fail. Each line of input is the number of seeds in a batch. */
    public static void main(String[] arguments) throws Exception {
        Turns.answer(
                new WorkloadJvm(arguments[0], !arguments[1].equals("plain"), arguments[1].equals("failures"))::measure);
        System.exit(0); // a plain workload may have left threads behind
    }

    private void measure(long seeds) throws ReflectiveOperationException {
        double start = Measured.cpu();
        long steps = 0;
        failed = 0;
        for (long i = 0; i < seeds; i++) {
            steps += run();
        }
        Measured.tell("millis", (Measured.cpu() - start) * 1_000 / (double) seeds);
        Measured.tell("steps", steps / seeds);
        Measured.tell("failed", 100.0 * (double) failed / (double) seeds);
        Measured.tell("result", String.valueOf(result));
    }

    private long run() throws ReflectiveOperationException {
        if (method.getParameterCount() == 0) {
            method.invoke(workload);
            return 0;
        }
        var simulator = Simulator.seed(nextSeed++).watchdog(Duration.ofMinutes(2));
        if (!allowsFailures) {
            return simulator.timeLimit(Duration.ofHours(10)).run(sim -> result = method.invoke(workload, sim)).steps();
        }
        var run = simulator.result(sim -> method.invoke(workload, sim));
        failed += run.passed() ? 0 : 1;
        return run.steps();
    }
}
