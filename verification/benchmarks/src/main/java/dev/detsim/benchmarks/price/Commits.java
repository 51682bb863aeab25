package dev.detsim.benchmarks.price;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the CPU time of a seed in two builds of detsim. {@code build/compare} makes the builds, and calls this class. */
public final class Commits {
    private static final String PLAIN = "plain";
    private static final int PAIRS = Integer.getInteger("pairs", 4);
    private static final String WORKLOADS = "dev.detsim.workloads.";
    /** The package of the clusters with faults. They have their own class path, and some of their seeds may fail. */
    private static final String SYSTEMS = "dev.detsim.systems.";
    /** For a cluster, the optimizing compiler would not pay off within a comparison. */
    private static final String ONLY_C1 = "-XX:TieredStopAtLevel=1";
    /** The JVM option that gives each node its own logging in old commits, too. */
    private static final String OWN_LOGGING = "-Ddetsim.share=-org.slf4j.,-ch.qos.logback.";
    private static final String NO_LOGGING = "-Dslf4j.provider=org.slf4j.helpers.NOP_FallbackServiceProvider";
    private static final List<Workload> ALL = List.of(
            new Workload("Raft", "dev.detsim.samples.raft.simulation.RaftSimulationTest#keepsPromises", 200, 50,
                    NO_LOGGING),
            new Workload("Echo", MadSim.method("Echo"), 50, 20, NO_LOGGING),
            new Workload("Timers", MadSim.method("Timers"), 50, 20, NO_LOGGING),
            new Workload("Rpc", MadSim.method("Rpc"), 50, 20, NO_LOGGING),
            new Workload("Spring", WORKLOADS + "Spring#oneNode", 30, 8, OWN_LOGGING),
            new Workload("ThreeSprings", WORKLOADS + "Spring#threeNodes", 12, 4, OWN_LOGGING),
            new Workload("ZooKeeper", WORKLOADS + "Ensemble#threeServers", 40, 30, NO_LOGGING),
            new Workload("ZooKeeperCluster", SYSTEMS + "ZooKeeperCluster#run", 20, 25, ONLY_C1),
            new Workload("RatisCluster", SYSTEMS + "RatisCluster#run", 3, 5, ONLY_C1),
            new Workload("KafkaCluster", SYSTEMS + "KafkaClusterTest#acknowledgedRecordsSurviveFaults", 3, 5, ONLY_C1));

    private record Workload(String name, String method, int warmUpSeeds, int seedsPerPair, String option) {
        boolean isCluster() {
            return method.startsWith(SYSTEMS);
        }
    }

    private Commits() {
    }

    /**
     * Takes the root directories of the old and the new build, the class paths of the small workloads and of the clusters, and a regular expression for their names. In
     * place of the old build, {@code plain} selects a JVM without detsim.
     */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments.length != 5) {
            throw new IllegalArgumentException(
                    "the arguments are " + List.of(arguments) + ": expected five. Run build/compare");
        }
        var selected = ALL.stream().filter(workload -> Pattern.matches(arguments[4], workload.name())).toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("no workload matches [" + arguments[4] + "]: expected some of "
                    + ALL.stream().map(Workload::name).toList());
        }
        System.out.println(
                "| Workload | Seeds | Old, ms per seed | New | New / old (range) | Old, steps | New | Old, failed | New |");
        System.out.println("| --- | --- | --- | --- | --- | --- | --- | --- | --- |");
        for (Workload workload : selected) {
            String libraries = arguments[workload.isCluster() ? 3 : 2];
            var sides = List.of(side(arguments[0], arguments[1], libraries, workload),
                    side(arguments[1], arguments[1], libraries, workload));
            System.out.println(compare(workload, sides));
        }
    }

    /** Returns the JVM that simulates the named workload with a build of detsim. */
    static Side side(String build, String libraries, String name) throws IOException {
        return side(build, build, libraries,
                ALL.stream().filter(workload -> workload.name().equals(name)).findFirst().orElseThrow());
    }

    private static Side side(String build, String newBuild, String libraries, Workload workload) throws IOException {
        boolean isPlain = build.equals(PLAIN);
        Path root = Path.of(isPlain ? newBuild : build);
        var options = new ArrayList<>(List.of("-Xmx2g", "-XX:+UseSerialGC", "--sun-misc-unsafe-memory-access=allow",
                workload.option(), "-cp", classes(root) + File.pathSeparator + libraries));
        if (!isPlain) {
            options.add("-javaagent:" + root.resolve("detsim-agent/target/detsim-agent.jar"));
        }
        return new Side(build, options, List.of(isPlain ? PLAIN : workload.isCluster() ? "failures" : "world"));
    }

    /** Returns the class directories of a build. The agent and its hooks come from the agent's jar. */
    private static String classes(Path root) throws IOException {
        try (Stream<Path> modules = Files.list(root)) {
            var product = modules.filter(module -> module.getFileName().toString()
                    .matches("detsim-(api|core|net|fs|natives|check|runner|junit)|raft-sample")).sorted()
                    .map(module -> module.resolve("target/classes"));
            return Stream.concat(product, Stream.of(root.resolve("raft-sample/target/test-classes")))
                    .map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        }
    }

    private static String compare(Workload workload, List<Side> sides) throws IOException, InterruptedException {
        int warmUp = Integer.getInteger("warmUp", workload.warmUpSeeds());
        var rounds = new ArrayList<List<Measured>>();
        try (Turns turns = Turns.begin(sides, WorkloadJvm.class, workload.method())) {
            System.err.println(workload.name() + ": warming up with " + warmUp + " seeds");
            turns.together(warmUp);
            for (int pair = 0; pair < PAIRS; pair++) {
                turns.pin(pair);
                rounds.add(turns.together(workload.seedsPerPair()));
            }
        }
        var pairs = new Pairs(sides, rounds);
        if (Math.max(mean(pairs, 0, "failed"), mean(pairs, 1, "failed")) >= 100) {
            throw new IllegalStateException("every seed of " + workload.name()
                    + " has failed, so its cost means nothing: run " + workload.method() + " alone to see why");
        }
        return String.format(Locale.ROOT, "| %s | %d to %d | %,.0f | %,.0f | %s | %,.0f | %,.0f | %.0f%% | %.0f%% |",
                workload.name(),
                warmUp, warmUp + PAIRS * workload.seedsPerPair() - 1, mean(pairs, 0, "millis"),
                mean(pairs, 1, "millis"), pairs.ratios(1, measured -> measured.number("millis")).format(2),
                mean(pairs, 0, "steps"), mean(pairs, 1, "steps"), mean(pairs, 0, "failed"), mean(pairs, 1, "failed"));
    }

    private static double mean(Pairs pairs, int side, String value) {
        return pairs.rounds().stream().mapToDouble(round -> round.get(side).number(value)).average().orElseThrow();
    }
}
