package dev.detsim.runner.option;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.runner.common.plugin.NameCheck;

/**
 * A setting that can be changed from outside. It is one name: a configuration parameter of the JUnit Platform, which
 * covers {@code junit-platform.properties} and JVM system properties, and a variable in the environment. The parameter
 * beats the environment, and the environment beats the annotation. An empty value counts as none.
 */
public enum Knob {
    /** Which ordinary tests run in worlds. */
    ALL("detsim.all", Form.TEXT, "none", true,
            "Plain JUnit tests to simulate: true for all, or a list such as com.example.,tag:slow,-com.example.DbTest"),
    /** How long to look for flaky tests. */
    HUNT("detsim.hunt", Form.DURATION, "off", false,
            "Real time to spend searching plain JUnit tests for flaky ones"),
    /** What fails an ordinary test. */
    STRICT("detsim.strict", Form.FLAG, "false", true,
            "Also fails a plain JUnit test class on an uncaught exception in another thread, or on a leaked thread"),
    /** What shares a world. */
    PER_METHOD("detsim.perMethod", Form.FLAG, "false", true,
            "Gives each method of a plain JUnit test class its own simulation"),
    /** The tests that an order-dependent failure needs. */
    AFTER("detsim.after", Form.TEXT, "none", true,
            "Plain tests that run first in the same simulation, such as com.example.CacheTest#fills"),
    /** The failures that do not fail the build. */
    BASELINE("detsim.baseline", Form.TEXT, "none", false,
            "File of known failures, which do not fail the build"),
    /** Only the build plugins read this option. */
    ALLOW_UNSIMULATED("detsim.allowUnsimulated", Form.FLAG, "false", false,
            "Lets a build plugin pass if it has to leave out tests, or if a Maven goal simulates no test"),
    /** Skips simulations. The engine reads this option itself, because it needs no JDK 25 then. */
    SKIP("detsim.skip", Form.FLAG, "false", false,
            "Skips all @Simulation tests, and prints their number"),
    /** Runs one seed. */
    SEED("detsim.seed", Form.SEED, "none", false,
            "Runs only this seed"),
    /** The shrunk input of a property. */
    SAMPLE("detsim.sample", Form.SAMPLE, "chosen by the seed", true,
            "Shrunk input of a jqwik property, from its reproduce command"),
    /** How many seeds. */
    SEEDS("detsim.seeds", Form.COUNT, "from the annotation", false,
            "Number of seeds that each test runs"),
    /** The time for all sweeps. */
    BUDGET("detsim.budget", Form.DURATION, "none", false,
            "Real time for the checks and reports of all tests; tests whose runs differ get the most"),
    /** Where the seeds begin. */
    BASE("detsim.base", Form.BASE, "0", false,
            "First seed of a sweep; random picks one and prints it"),
    /** Virtual time limit. */
    TIME_LIMIT("detsim.timeLimit", Form.DURATION, "from the annotation", true,
            "Virtual time after which a seed fails"),
    /** When worlds begin. */
    DATE("detsim.date", Form.DATE, "from the annotation", false,
            "Date at which the simulated clock starts"),
    /** How many processors a machine has. */
    PROCESSORS("detsim.processors", Form.PROCESSORS, "4; some seeds use 1, 2, 8 or 16", true,
            "Number of processors that each node sees"),
    /** How often delays are injected. */
    DELAYS("detsim.delays", Form.DELAYS, "from the annotation", true,
            "How often threads get injected delays; random lets the seed decide"),
    /** How often faults are injected. */
    FAULT_RATE("detsim.faultRate", Form.FACTOR, "1", true,
            "Makes random faults this many times as frequent"),
    /** The exhaustive searches. */
    ENUMERATE("detsim.enumerate", Form.SEARCHES, "from the annotation", false,
            "Exhaustive searches: a fault before each operation or at each call site, every disk state, every schedule with few preemptions, or the error handling of the main code"),
    /** Further main code. */
    MAIN("detsim.main", Form.MAIN, "none", false,
            "Packages, classes or jars whose error handling is searched besides the project's own"),
    /** What a data race does. */
    RACES("detsim.races", Form.RACES, "from the annotation", true,
            "Effect of a data race: a notice, a failure, stale reads, or none"),
    /** What a likely bug in a node does. */
    SYMPTOMS("detsim.symptoms", Form.SYMPTOMS, "from the annotation", true,
            "Effect of a symptom that looks like a bug, such as a logged NullPointerException: a notice, a failure, or none"),
    /** Real time limit of one stretch. */
    WATCHDOG("detsim.watchdog", Form.DURATION, "10s", true,
            "CPU time that a thread may use without reaching a scheduling point"),
    /** How many worlds at once. */
    PARALLEL("detsim.parallel", Form.WORLDS, "available processors", false,
            "Number of seeds that run at the same time in each JVM"),
    /** How many other JVMs. */
    FORKS("detsim.forks", Form.PROCESSES, "none", false,
            "Number of forked JVMs that run the seeds, so that a JVM crash loses only one seed"),
    /** The JDK of the child JVM. The launcher reads this option before there are settings. */
    JDK("detsim.jdk", Form.TEXT, "found automatically", false,
            "Home directory of the JDK that runs @Simulation tests"),
    /** Whether that JVM serves later builds. The launcher reads this option too. */
    DAEMON("detsim.daemon", Form.DAEMON, "true, except in CI", false,
            "Keeps the JVM that runs simulations for later builds; stop ends those that are waiting"),
    /** How many jobs share the seeds. */
    SHARDS("detsim.shards", Form.COUNT, "none", false,
            "Number of jobs (shards) that share the seeds of each test"),
    /** Which job this is. */
    SHARD("detsim.shard", Form.SHARD, "from the job scheduler", false,
            "Shard that this job runs; merge reports on all shards"),
    /** Where the results of the jobs go. */
    RESULTS("detsim.results", Form.TEXT, "none", false,
            "Directory where the shards of a sweep store their results"),
    /** Which seeds are run again in another JVM. */
    CHECK("detsim.check", Form.SHARE, "off", false,
            "Fraction of the seeds to replay in forked JVMs, to check determinism"),
    /** How long failing seeds are looked at. */
    EXPLAIN("detsim.explain", Form.PERIOD, "5m", false,
            "Total CPU time for replaying and shrinking failing seeds in one test run"),
    /** How many failing seeds end a sweep. */
    FAILURES("detsim.failures", Form.LIMIT, "1", false,
            "Number of failing seeds after which a sweep stops; each distinct failure gets one report"),
    /** How often a progress line. */
    PROGRESS("detsim.progress", Form.PERIOD, "8s", false,
            "Real time between progress lines"),
    /** Whether a sweep prints its counters. */
    COUNTERS("detsim.counters", Form.FLAG, "false", false,
            "Prints the counters, the failures of each strategy and the heap use after a sweep"),
    /** Where all events go. */
    EVENTS("detsim.events", Form.TEXT, "none", false,
            "File for all events of the failing or single seed; a name ending in .html gives the trace viewer"),
    /** Which fields are watched. */
    WATCH("detsim.watch", Form.TEXT, "none", false,
            "Fields or classes whose writes are recorded, such as com.example.Lease.owner"),
    /** Where the run waits for a debugger. */
    STOP_AT("detsim.stopAt", Form.STOP, "none", false,
            "Step or virtual time at which a single seed waits for a debugger"),
    /** Which plan is run. */
    PLAN("detsim.plan", Form.TEXT, "none", true,
            "Plan file to run instead of the seeds"),
    /** Where the plan of a run goes. */
    PLAN_TO("detsim.planTo", Form.TEXT, "none", false,
            "File for the plan of the failing seed (after shrinking) or of a single seed"),
    /** Which plans are run first. */
    CORPUS("detsim.corpus", Form.TEXT, "none", false,
            "Directory of regression plans, which run before the seeds; new failures are added to it."
                    + " Without it, the plans in src/test/resources/detsim-corpus run"),
    /** Where the files of the nodes go. */
    DISKS_TO("detsim.disksTo", Form.TEXT, "none", false,
            "New directory for the files that nodes wrote in the failing or single seed"),
    /** Where the steps to a failure go. */
    STEPS_TO("detsim.stepsTo", Form.TEXT, "none", false,
            "File for the steps to each failure in plain English; for a thread bug, also writes a plain JUnit test"),
    /** How what nodes print is shown. */
    OUTPUT("detsim.output", Form.OUTPUT, "failing and single seeds only", true,
            "Shows node output for every seed; prefixed adds seed, step, node, thread and time"),
    /** Where goes what is not shown. */
    OUTPUT_TO("detsim.outputTo", Form.TEXT, "none", false,
            "File for the node output of every seed of a sweep"),
    /** Where the hashes of all seeds go. */
    HASHES("detsim.hashes", Form.TEXT, "none", false,
            "File for the trace hash of every seed, to compare JVMs"),
    /** Where goes what became of each test, for machines. */
    REPORT("detsim.report", Form.TEXT, "none", false,
            "File for the JSON report of all simulated tests"),
    /** What is to be mended. */
    PROVE("detsim.prove", Form.TEXT, "none", false,
            "JSON report from before a fix; verifies the fix with the seeds that failed and with new seeds"),
    /** What the reproducing command begins with. */
    COMMAND("detsim.command", Form.TEXT, "mvn test or gradle test", false,
            "Start of the reproduce command, such as mvn -Praft"),
    /** The fingerprint to compare with. */
    FINGERPRINT("detsim.fingerprint", Form.TEXT, "none", false,
            "Environment fingerprint from a failure report; the replay prints any differences");

    private final String key;
    private final Form form;
    private final String initially;
    private final boolean replayed;
    private final String meaning;

    Knob(String key, Form form, String initially, boolean replayed, String meaning) {
        this.key = key;
        this.form = form;
        this.initially = initially;
        this.replayed = replayed;
        this.meaning = meaning;
    }

    /** The configuration parameter and system property. */
    public String key() {
        return key;
    }

    /** The variable in the environment: {@code DETSIM_TIME_LIMIT} for {@code detsim.timeLimit}. */
    public String variable() {
        return OptionLookup.variable(key);
    }

    /** Whether a property or variable of this name sets a knob, in whatever spelling. */
    public static boolean isMeantBy(String name) {
        return NameCheck.isOption(name);
    }

    /** What its value must look like. */
    public Form form() {
        return form;
    }

    /** What holds if it is not set, in words. */
    public String initially() {
        return initially;
    }

    /** Whether it belongs in the command that reproduces one seed. */
    public boolean replayed() {
        return replayed;
    }

    /** What it does, in words. */
    public String meaning() {
        return meaning;
    }
}
