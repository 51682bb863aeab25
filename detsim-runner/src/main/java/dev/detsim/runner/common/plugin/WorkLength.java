package dev.detsim.runner.common.plugin;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/**
 * The CPU time that the same tests with the same options took the last time, with and without the optimizing compiler. It only
 * decides which compiler the next JVM gets. A missing or damaged file is therefore no error.
 */
public final class WorkLength {
    /** The system property with the file in which a JVM records its work. */
    public static final String PROPERTY = "dev.detsim.launch.workFile";
    private static final String QUICK = "c1";
    private static final String OPTIMIZED = "c2";
    private static final String CLASSES = "classes";
    /** The optimizing compiler pays off later in a larger program: after this many milliseconds for each class beyond detsim's own. */
    private static final long MILLIS_PER_CLASS = 70;
    private static final long OWN_CLASSES = 4_000;
    private static final long EARLIEST_PAYOFF_MILLIS = 15_000;
    private static final long LATEST_PAYOFF_MILLIS = 300_000;
    /** If a time changes by more than this factor, the work has changed, and the time with the other compiler is outdated. */
    private static final int CHANGE_FACTOR = 2;
    /** Options that select other seeds, but not more of them. */
    private static final Pattern IRRELEVANT = Pattern.compile("(?i)detsim[._](base|date)");
    private static final AtomicLong CHILD_NANOS = new AtomicLong();
    private static final AtomicBoolean IS_RECORDING = new AtomicBoolean();

    private final Path file;

    WorkLength(Path file) {
        this.file = file;
    }

    /**
     * Returns the record for some tests in a directory.
     *
     * @param tests   any text that identifies the project, its selected tests and their JVM
     * @param options the system properties, configuration parameters and environment variables
     */
    public static WorkLength in(Path directory, String tests, Map<String, String> options) {
        var relevant = new TreeMap<>(options);
        relevant.keySet().removeIf(
                name -> IRRELEVANT.matcher(name).matches() || !(JvmTuning.isOption(name) || name.equals("test")));
        var name = "work-" + Integer.toHexString(tests.hashCode()) + "-"
                + Integer.toHexString(relevant.toString().hashCode()) + ".cache";
        return new WorkLength(directory.resolve(name));
    }

    /** Returns the value for {@link #PROPERTY}. */
    public String file() {
        return file.toString();
    }

    /** Returns whether the work is cheaper without the optimizing compiler; empty if it has not been measured. */
    public Optional<Boolean> isCheaperWithC1() {
        var known = read();
        Long quick = known.get(QUICK);
        Long optimized = known.get(OPTIMIZED);
        if (quick != null && optimized != null) {
            return Optional.of(quick <= optimized);
        }
        long payoff = Math.max(EARLIEST_PAYOFF_MILLIS,
                Math.min(LATEST_PAYOFF_MILLIS, MILLIS_PER_CLASS * (known.getOrDefault(CLASSES, 0L) - OWN_CLASSES)));
        return Optional.ofNullable(quick != null ? quick : optimized).map(millis -> millis < payoff);
    }

    /** Makes this JVM record its work in a file when it exits, unless the name is empty. Only the first call counts. */
    public static void recordAtExit(String file) {
        if (!file.isEmpty() && !IS_RECORDING.getAndSet(true)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> recordNow(file), "detsim-work-length"));
        }
    }

    /** Records this JVM's work so far in a file, unless the name is empty. */
    public static void recordNow(String file) {
        ProcessHandle.current().info().totalCpuDuration().filter(own -> !file.isEmpty())
                .ifPresent(own -> new WorkLength(Path.of(file)).record(own.plusNanos(CHILD_NANOS.get()),
                        ManagementFactory.getRuntimeMXBean().getInputArguments().contains(JvmTuning.ONLY_C1),
                        ManagementFactory.getClassLoadingMXBean().getLoadedClassCount()));
    }

    /** Adds the CPU time of a JVM that this one has started. It inherits the choice of the compiler. */
    public static void addChild(long nanos) {
        CHILD_NANOS.addAndGet(nanos);
    }

    void record(Duration cpu, boolean isQuick, long classes) {
        var known = read();
        long millis = cpu.toMillis();
        Long before = known.put(isQuick ? QUICK : OPTIMIZED, millis);
        if (before != null && Math.max(before, millis) > CHANGE_FACTOR * Math.min(before, millis)) {
            known.remove(isQuick ? OPTIMIZED : QUICK);
        }
        known.put(CLASSES, classes);
        try {
            Files.write(file, known.entrySet().stream().map(entry -> entry.getKey() + " " + entry.getValue()).toList());
        } catch (IOException unwritable) {
            // The next JVM then gets its compiler by the number of seeds.
        }
    }

    private Map<String, Long> read() {
        var known = new TreeMap<String, Long>();
        try {
            Files.readAllLines(file).stream().filter(line -> line.matches("\\w+ \\d{1,15}"))
                    .map(line -> line.split(" ", 2))
                    .forEach(words -> known.put(words[0], Long.valueOf(words[1])));
        } catch (IOException unmeasured) {
            // There is no file before the first run.
        }
        return known;
    }
}
