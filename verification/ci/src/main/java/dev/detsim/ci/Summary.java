package dev.detsim.ci;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Prints where the time of a run went. It only warns, because the load of the machine must not decide whether CI passes. */
final class Summary {
    /** The step of {@code .ci/run} that runs all selected slow tests in one build. */
    private static final String SLOW_STEP = "slow";
    /** Minutes of wall time for each part but a slice. With one slice, the shares add up to 40. */
    private static final Map<String, Double> SHARES =
            Map.of("lint", 6.5, "verify", 5.0, "install", 1.0, Slices.GATE, 9.5, Planner.CHANGED, 3.0);
    private static final double SLICE_SHARE = 15;
    private static final int SLOWEST = 10;

    private final Path run;
    private final PrintStream out;

    private record Part(String name, double wallMinutes, double cpuMinutes) {
        double share() {
            return SHARES.getOrDefault(name, SLICE_SHARE);
        }

        Part plus(Part other) {
            return new Part(name, wallMinutes + other.wallMinutes, cpuMinutes + other.cpuMinutes);
        }
    }

    /** Creates the summary of the files that {@code .ci/run} has written into a directory. */
    Summary(Path run, PrintStream out) {
        this.run = run;
        this.out = out;
    }

    void print() {
        ClassTimes slow = Reports.read(run.resolve("slow")).times();
        slow.write(run.resolve("times"));
        List<Part> parts = parts(slow);
        out.println("Part         Wall min   CPU min  Share min");
        parts.forEach(
                part -> out.printf(Locale.ROOT, "%-12s %8.1f %9.1f %10.1f%n", part.name, part.wallMinutes,
                        part.cpuMinutes, part.share()));
        out.printf(Locale.ROOT, "%-12s %8.1f %9.1f%n", "total", parts.stream().mapToDouble(Part::wallMinutes).sum(),
                parts.stream().mapToDouble(Part::cpuMinutes).sum());
        printSlowest(Reports.read(run.resolve("fast")).times(), slow);
        parts.stream().filter(part -> part.wallMinutes > part.share()).forEach(part -> out.printf(Locale.ROOT,
                "WARNING: [%s] took %.1f min, and its share is %.1f min. Unless the machine was busy, shorten or move its slowest tests%n",
                part.name, part.wallMinutes, part.share()));
    }

    /** Adds up the steps with the same name. The parts of the slow tests run at the same time, so they divide their step by class times. */
    private List<Part> parts(ClassTimes slow) {
        var parts = new LinkedHashMap<String, Part>();
        for (var row : TextFiles.rows(run.resolve("steps"), "PART", "WALL", "USER", "SYSTEM")) {
            var step = new Part(row.get(0), minutes(row.get(1)), minutes(row.get(2)) + minutes(row.get(3)));
            for (Part part : step.name.equals(SLOW_STEP) && slow.total() > 0 ? divide(step, slow) : List.of(step)) {
                parts.merge(part.name, part, Part::plus);
            }
        }
        return List.copyOf(parts.values());
    }

    private List<Part> divide(Part step, ClassTimes slow) {
        Plan plan = Plan.read(run.resolve("plan"));
        return plan.parts().stream().map(name -> {
            double fraction = plan.ids(name).stream().mapToDouble(slow::of).sum() / slow.total();
            return new Part(name, fraction * step.wallMinutes, fraction * step.cpuMinutes);
        }).toList();
    }

    private void printSlowest(ClassTimes fast, ClassTimes slow) {
        out.println("The slowest classes:");
        Stream.concat(
                fast.seconds().entrySet().stream()
                        .map(time -> Map.entry(time.getKey() + " (fast tests)", time.getValue())),
                slow.seconds().entrySet().stream()).sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .limit(SLOWEST)
                .forEach(time -> out.printf(Locale.ROOT, "%6.0f s  %s%n", time.getValue(), time.getKey()));
    }

    /** Bash writes the decimal separator of its locale. */
    private static double minutes(String seconds) {
        return Double.parseDouble(seconds.replace(',', '.')) / 60;
    }
}
