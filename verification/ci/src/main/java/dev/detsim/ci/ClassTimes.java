package dev.detsim.ci;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The time of the slow tests of each class, by class ID. Only the ratios are used, so any machine may have measured them. */
record ClassTimes(Map<String, Double> seconds) {
    static ClassTimes read(Path file) {
        var seconds = new TreeMap<String, Double>();
        for (var row : TextFiles.rows(file, "MODULE:CLASS", "SECONDS")) {
            if (!row.get(1).matches("\\d+(\\.\\d+)?")) {
                throw new CiException("%s has the time [%s] for %s: expected seconds, such as 12.5".formatted(file,
                        row.get(1), row.get(0)));
            }
            seconds.put(row.get(0), Double.valueOf(row.get(1)));
        }
        return new ClassTimes(seconds);
    }

    void write(Path file) {
        TextFiles.write(file, new TreeMap<>(seconds).entrySet().stream()
                .map(time -> String.format(Locale.ROOT, "%s %.1f", time.getKey(), time.getValue())));
    }

    /** Returns 0 for a class that was never measured, so that no limit excludes a new test. */
    double of(String id) {
        return seconds.getOrDefault(id, 0.0);
    }

    double total() {
        return seconds.values().stream().mapToDouble(Double::doubleValue).sum();
    }
}
