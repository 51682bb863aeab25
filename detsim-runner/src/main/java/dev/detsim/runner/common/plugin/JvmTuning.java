package dev.detsim.runner.common.plugin;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the collector and the compiler for a JVM that runs simulations, unless the user has. None of these options
 * changes a run.
 *
 * <p>The serial collector has the cheapest barriers. Short sweeps and the first run of a plain suite get only C1,
 * because they end before C2 pays off. Such a JVM also gets the race detector's instrumentation, which costs less in a
 * few seeds than a second JVM. Enabling C2 at run time, other compiler thresholds, fewer loop optimizations and tuning of
 * the heap bring no gain.
 */
public final class JvmTuning {
    /** With more processors, so many simulations may run at once that a single collector thread would hold them up. */
    private static final int FEW_PROCESSORS = 4;
    /** The optimizing compiler pays off after about 60 seeds, and a class often has several tests. */
    private static final int FEW_SEEDS = 20;
    /** A heavy test with so many seeds is only a little slower without that compiler, and a light one much faster. */
    private static final int SMALL_SEEDS = 100;
    private static final Pattern OPTION = Pattern.compile("(?i)detsim[._](?!jdk$|daemon$|agent_|version$).*");
    /** Arguments that read further options from a file, which may hold anything. */
    private static final String FILE = "(^|[\\s\"'])@|-XX:(Flags|VMOptionsFile)=";
    private static final Pattern COLLECTOR = Pattern.compile(FILE + "|-XX:[+-]Use\\w*GC\\b|-XX:\\+AggressiveHeap");
    private static final Pattern COMPILER = Pattern.compile(FILE + "|-X(int|comp|mixed)|-XX:[+-]?Tiered");
    private static final Pattern PAGES = Pattern.compile(FILE + "|-XX:[+-]Use\\w*(Large|Huge)Pages");
    private static final Pattern METASPACE = Pattern.compile(FILE + "|-XX:(Max)?MetaspaceSize=");
    /** By default, the JVM makes a full collection each time that loaded classes have grown by a few megabytes. */
    private static final String ROOMY_METASPACE = "-XX:MetaspaceSize=256m";
    /** Options that can add any number of runs. */
    private static final List<String> MORE_WORK = List.of("detsim.budget", "detsim.enumerate", "detsim.prove");
    /** The system property that gives a JVM the race detector's instrumentation. */
    public static final String SEES_RACES = "dev.detsim.seesRaces";
    static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";

    private JvmTuning() {
    }

    /**
     * Returns the options to add.
     *
     * @param given   the JVM's other options, including those from environment variables
     * @param isShort whether the JVM will run only a few seeds
     */
    public static List<String> options(String given, boolean isShort) {
        return options(given, isShort, isShort);
    }

    /** Does the same for work that is known to be cheaper with or without the optimizing compiler. */
    public static List<String> options(String given, boolean isShort, boolean isCheaperWithC1) {
        var options = new ArrayList<String>();
        if (!COLLECTOR.matcher(given).find()) {
            boolean isSerial = isShort || Runtime.getRuntime().availableProcessors() <= FEW_PROCESSORS;
            options.add(isSerial ? "-XX:+UseSerialGC" : "-XX:+UseParallelGC");
        }
        if (isCheaperWithC1 && !COMPILER.matcher(given).find()) {
            options.add(ONLY_C1);
        }
        if (!METASPACE.matcher(given).find()) {
            options.add(ROOMY_METASPACE);
        }
        if (!isShort && !PAGES.matcher(given).find() && offersHugePages()) {
            options.add("-XX:+UseTransparentHugePages");
        }
        return options;
    }

    /**
     * Returns the options that a build plugin adds to the JVM of a plain suite.
     *
     * @param isCheaperWithC1 the result of an earlier run, if there is one
     */
    public static List<String> ofSuite(String given, OptionValues options, Optional<Boolean> isCheaperWithC1) {
        boolean isShort = isShort(options, options.get("test").orElse(""));
        var tuning = new ArrayList<>(options(given, isShort, isCheaperWithC1.orElse(hasFewSeedsEach(options))));
        if (tuning.contains(ONLY_C1) && !isOneRun(options) && detectsRaces(options)) {
            tuning.add("-D" + SEES_RACES + "=true");
        }
        return tuning;
    }

    /** Returns whether an option is one of the two choices that matter most. */
    public static boolean choosesCompilerOrCollector(String option) {
        return COMPILER.matcher(option).find() || COLLECTOR.matcher(option).find();
    }

    /** Returns whether a plain class gets few seeds. Most code of a suite then runs too rarely for the optimizing compiler, whatever its size. */
    public static boolean hasFewSeedsEach(OptionValues options) {
        return isOneRun(options) || (options.get("detsim.hunt").isEmpty() && options.get("detsim.seeds")
                .map(count -> count.matches("\\d{1,2}") && Integer.parseInt(count) <= FEW_SEEDS).orElse(true));
    }

    /** Returns whether the options leave the race detector on. */
    public static boolean detectsRaces(OptionValues options) {
        return options.get("detsim.races").filter("off"::equalsIgnoreCase).isEmpty();
    }

    /** Returns whether these options select one seed, or a few seeds of one test class without a search. {@code test} is Surefire's selection. */
    public static boolean isShort(OptionValues options, String test) {
        String seeds = options.get("detsim.seeds").orElse("");
        return isOneRun(options) || (seeds.matches("\\d{1,2}") && Integer.parseInt(seeds) <= FEW_SEEDS
                && test.matches("[\\w.$]+(#\\w+)?") && options.get("detsim.enumerate").orElse("off").equals("off"));
    }

    /**
     * Returns whether these simulations are probably over before the optimizing compiler pays off. They have 100 seeds at most, and no sign of a
     * cluster or a framework: no parameter, and no other annotation. Any option may add work.
     *
     * @param options the names of all system properties, configuration parameters and environment variables
     */
    public static boolean isSmall(List<Method> simulations, Stream<String> options) {
        return options.noneMatch(JvmTuning::isOption) && !simulations.isEmpty()
                && simulations.stream().mapToLong(JvmTuning::smallSeeds).sum() <= SMALL_SEEDS;
    }

    /** Returns whether the options select one seed or one plan. */
    public static boolean isOneRun(OptionValues options) {
        return options.get("detsim.seed").isPresent() || options.get("detsim.plan").isPresent();
    }

    /**
     * Returns whether these simulations have so few seeds that even a cluster or a framework ends before the optimizing compiler pays off. In
     * a daemon, that takes longer, because the project's classes are compiled again for each build.
     */
    public static boolean hasFewSeeds(List<Method> simulations, OptionValues options, boolean isDaemon) {
        if (isOneRun(options)) {
            return true;
        } else if (simulations.isEmpty() || MORE_WORK.stream().anyMatch(name -> options.get(name).isPresent())) {
            return false;
        }
        var each = options.get("detsim.seeds").filter(count -> count.matches("\\d{1,10}")).map(Long::valueOf);
        return simulations.stream().mapToLong(JvmTuning::seeds)
                .map(own -> own == Integer.MAX_VALUE ? own : each.orElse(own))
                .sum() <= (isDaemon ? SMALL_SEEDS : FEW_SEEDS);
    }

    static boolean isOption(String name) {
        return OPTION.matcher(name).matches();
    }

    /** Returns the seeds of a simulation that may be small, and else too many. */
    private static long smallSeeds(Method simulation) {
        return simulation.getParameterCount() == 0 && simulation.getDeclaringClass().getAnnotations().length == 0
                ? seeds(simulation) : Integer.MAX_VALUE;
    }

    /** Returns the seeds of a simulation that runs nothing else, and else too many. This module cannot name the annotation's class. */
    private static long seeds(Method simulation) {
        var annotations = simulation.getAnnotations();
        try {
            if (annotations.length == 1 && attribute(annotations[0], "enumerate").equals("")
                    && Array.getLength(attribute(annotations[0], "seed")) == 0) {
                return (Integer) attribute(annotations[0], "seeds");
            }
        } catch (ReflectiveOperationException otherAnnotation) {
            // An annotation of the project can stand for @Simulation.
        }
        return Integer.MAX_VALUE;
    }

    private static Object attribute(Annotation annotation, String name) throws ReflectiveOperationException {
        return annotation.annotationType().getMethod(name).invoke(annotation);
    }

    /** Where Linux does not offer them on request, the option is needless or makes the JVM print a warning. */
    private static boolean offersHugePages() {
        try {
            return Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/enabled")).contains("[madvise]");
        } catch (IOException absent) {
            return false;
        }
    }
}
