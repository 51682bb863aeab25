package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import java.util.stream.Stream;

/**
 * The list of all options. Each is a configuration parameter of the JUnit Platform, which covers {@code junit-platform.properties} and system
 * properties, and an environment variable. The parameter overrides the variable, which overrides the annotation. An empty value counts as none.
 */
public enum Knob {
    ALL("detsim.all", "none", true,
            "Plain JUnit tests to simulate: true for all, or a list such as com.example.,tag:slow,-com.example.DbTest"),
    HUNT("detsim.hunt", "off", false,
            "Real time to spend searching plain JUnit tests for flaky ones"),
    STRICT("detsim.strict", "false", true,
            "Also fails a plain JUnit test class on an uncaught exception in another thread, or on a leaked thread"),
    PER_METHOD("detsim.perMethod", "false", true,
            "Gives each method of a plain JUnit test class its own simulation"),
    AFTER("detsim.after", "none", true,
            "Plain tests that run first in the same simulation, such as com.example.CacheTest#fills"),
    BASELINE("detsim.baseline", "none", false,
            "File of known failures, which do not fail the build"),
    /** Only the build plugins read this option. */
    ALLOW_UNSIMULATED("detsim.allowUnsimulated", "false", false,
            "Lets a build plugin pass if it has to leave out tests, or if a Maven goal simulates no test"),
    /** The engine reads this option itself, because it needs no JDK 25 then. */
    SKIP("detsim.skip", "false", false,
            "Skips all @Simulation tests, and prints their number"),
    SEED("detsim.seed", "none", false,
            "Runs only this seed"),
    SAMPLE("detsim.sample", "chosen by the seed", true,
            "Shrunk input of a jqwik property, from its reproduce command"),
    SEEDS("detsim.seeds", "from the annotation", false,
            "Number of seeds that each test runs"),
    BUDGET("detsim.budget", "none", false,
            "Real time for the checks and reports of all tests; tests whose runs differ get the most"),
    BASE("detsim.base", "0", false,
            "First seed of a sweep; random picks one and prints it"),
    TIME_LIMIT("detsim.timeLimit", "from the annotation", true,
            "Virtual time after which a seed fails"),
    DATE("detsim.date", "from the annotation", false,
            "Date at which the simulated clock starts"),
    PROCESSORS("detsim.processors", "4; some seeds use 1, 2, 8 or 16", true,
            "Number of processors that each node sees"),
    DELAYS("detsim.delays", "from the annotation", true,
            "How often threads get injected delays; random lets the seed decide"),
    FAULT_RATE("detsim.faultRate", "1", true,
            "Makes random faults this many times as frequent"),
    ENUMERATE("detsim.enumerate", "from the annotation", false,
            "Exhaustive searches: a fault before each operation or at each call site, every disk state, every schedule with few preemptions, or the error handling of the main code"),
    MAIN("detsim.main", "none", false,
            "Packages, classes or jars whose error handling is searched besides the project's own"),
    RACES("detsim.races", "from the annotation", true,
            "Effect of a data race: a notice, a failure, stale reads, or none"),
    SYMPTOMS("detsim.symptoms", "from the annotation", true,
            "Effect of a symptom that looks like a bug, such as a logged NullPointerException: a notice, a failure, or none"),
    CONDITIONS("detsim.conditions", "warn", false,
            "Effect of a Detsim.sometimes or reachable call that no test has met"),
    WATCHDOG("detsim.watchdog", "10s", true,
            "CPU time that a thread may use without reaching a scheduling point"),
    PARALLEL("detsim.parallel", "available processors", false,
            "Number of seeds that run at the same time in each JVM"),
    FORKS("detsim.forks", "none", false,
            "Number of forked JVMs that run the seeds, so that a JVM crash loses only one seed"),
    /** The launcher reads this option and the next before there are settings. */
    JDK("detsim.jdk", "found automatically", false,
            "Home directory of the JDK that runs @Simulation tests"),
    DAEMON("detsim.daemon", "true, except in CI", false,
            "Keeps the JVM that runs simulations for later builds; stop ends those that are waiting"),
    SHARDS("detsim.shards", "none", false,
            "Number of jobs (shards) that share the seeds of each test"),
    SHARD("detsim.shard", "from the job scheduler", false,
            "Shard that this job runs; merge reports on all shards"),
    RESULTS("detsim.results", "none", false,
            "Directory where the shards of a sweep store their results"),
    CHECK("detsim.check", "off", false,
            "Fraction of the seeds to replay in forked JVMs, to check determinism"),
    EXPLAIN("detsim.explain", "5m", false,
            "Total CPU time for replaying and shrinking failing seeds in one test run"),
    FAILURES("detsim.failures", "1", false,
            "Number of failing seeds after which a sweep stops; each distinct failure gets one report"),
    PROGRESS("detsim.progress", "8s", false,
            "Real time between progress lines"),
    COUNTERS("detsim.counters", "false", false,
            "Prints the counters, the failures of each strategy and the heap use after a sweep"),
    EVENTS("detsim.events", "none", false,
            "File for all events of the failing or single seed; a name ending in .html gives the trace viewer"),
    WATCH("detsim.watch", "none", false,
            "Fields or classes whose writes are recorded, such as com.example.Lease.owner"),
    STOP_AT("detsim.stopAt", "none", false,
            "Step or virtual time at which a single seed waits for a debugger"),
    PLAN("detsim.plan", "none", true,
            "Plan file to run instead of the seeds"),
    PLAN_TO("detsim.planTo", "none", false,
            "File for the plan of the failing seed (after shrinking) or of a single seed"),
    CORPUS("detsim.corpus", "none", false,
            "Directory of regression plans, which run before the seeds; new failures are added to it."
                    + " Without it, the plans in src/test/resources/detsim-corpus run"),
    DISKS_TO("detsim.disksTo", "none", false,
            "New directory for the files that nodes wrote in the failing or single seed"),
    STEPS_TO("detsim.stepsTo", "none", false,
            "File for the steps to each failure in plain English; for a thread bug, also writes a plain JUnit test"),
    OUTPUT("detsim.output", "failing and single seeds only", true,
            "Shows node output for every seed; prefixed adds seed, step, node, thread and time"),
    OUTPUT_TO("detsim.outputTo", "none", false,
            "File for the node output of every seed of a sweep"),
    HASHES("detsim.hashes", "none", false,
            "File for the trace hash of every seed, to compare JVMs"),
    REPORT("detsim.report", "none", false,
            "File for the JSON report of all simulated tests"),
    PROVE("detsim.prove", "none", false,
            "JSON report from before a fix; verifies the fix with the seeds that failed and with new seeds"),
    COMMAND("detsim.command", "mvn test or gradle test", false,
            "Start of the reproduce command, such as mvn -Praft"),
    FINGERPRINT("detsim.fingerprint", "none", false,
            "Environment fingerprint from a failure report; the replay prints any differences");

    private final String key;
    private final String initially;
    private final boolean replayed;
    private final String meaning;

    Knob(String key, String initially, boolean replayed, String meaning) {
        this.key = key;
        this.initially = initially;
        this.replayed = replayed;
        this.meaning = meaning;
    }

    /** Returns whether a name is any accepted spelling of an option. */
    public static boolean isMeantBy(String name) {
        return Stream.of(values()).anyMatch(knob -> OptionLookup.areSame(name, knob.key));
    }

    /** Returns the name of the configuration parameter and system property. */
    public String key() {
        return key;
    }

    /** Returns the name of the environment variable: {@code DETSIM_TIME_LIMIT} for {@code detsim.timeLimit}. */
    public String variable() {
        return OptionLookup.variable(key);
    }

    /** Returns a description of the default. */
    public String initially() {
        return initially;
    }

    /** Returns whether the option belongs in the command that reproduces one seed. */
    public boolean replayed() {
        return replayed;
    }

    /** Returns the description for the manual. */
    public String meaning() {
        return meaning;
    }
}
