package dev.detsim.check;

import com.sun.management.OperatingSystemMXBean;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Prints the CPU time of each checker for 100,000 operations, and its ratio to that for 10,000. Both sizes run at the same time: first in two
 * new JVMs, including compilation and garbage collection, and then in two threads of a warm JVM.
 */
final class CheckerBenchmark {
    private static final int SHORT = 10_000;
    private static final int FACTOR = 10;
    private static final int COLD_PAIRS = 5;
    private static final int WARM_PAIRS = 15;

    private CheckerBenchmark() {
    }

    /** Without arguments, prints the table. With a checker and a size, prints the nanoseconds of one check. */
    public static void main(String[] arguments) {
        if (arguments.length == 2) {
            var check = Objects.requireNonNull(ModelSystems.checks().get(arguments[0])).apply(0L,
                    Integer.valueOf(arguments[1]));
            var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            long before = system.getProcessCpuTime();
            Anomaly.assertNone(check.get());
            System.out.print(system.getProcessCpuTime() - before);
            return;
        }
        System.out.println("| Checker | New JVM | Ratio | Warm | Ratio |");
        ModelSystems.checks().forEach((name, histories) -> {
            var large = List.of(histories.apply(0L, FACTOR * SHORT));
            var small = LongStream.range(0, FACTOR).mapToObj(seed -> histories.apply(seed, SHORT)).toList();
            System.out.println(
                    "| " + name + compare(COLD_PAIRS, () -> inNewJvm(name, FACTOR * SHORT), () -> inNewJvm(name, SHORT))
                            + compare(WARM_PAIRS, () -> inThisThread(large), () -> inThisThread(small)) + " |");
        });
    }

    /** Returns the cells with the medians of the large side's time and of the ratio. */
    private static String compare(int pairs, DoubleSupplier large, DoubleSupplier small) {
        var times = new double[pairs];
        var ratios = new double[pairs];
        for (int i = 0; i < pairs; i++) {
            var other = CompletableFuture.supplyAsync(small::getAsDouble);
            times[i] = large.getAsDouble();
            ratios[i] = times[i] / other.join();
        }
        return " | %.2f s | %.1f".formatted(median(times) / 1e9, median(ratios));
    }

    private static double inNewJvm(String name, int size) {
        var command = AnotherJvm.of(CheckerBenchmark.class, name, Integer.toString(size)).untuned().builder()
                .redirectErrorStream(false);
        try (var output = command.redirectError(ProcessBuilder.Redirect.INHERIT).start().inputReader()) {
            return Double.parseDouble(output.readAllAsString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the mean nanoseconds of a check. */
    private static double inThisThread(List<Supplier<List<Anomaly>>> checks) {
        long start = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        checks.forEach(check -> Anomaly.assertNone(check.get()));
        return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - start) / (double) checks.size();
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }
}
