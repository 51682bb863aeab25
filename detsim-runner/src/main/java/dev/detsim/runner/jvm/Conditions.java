package dev.detsim.runner.jvm;

import dev.detsim.core.world.diagnostics.WaitsForDebugger;
import dev.detsim.runner.common.plugin.JvmTuning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Differences between another JVM and this one, none of which may matter to a run.
 *
 * @param name      for people
 * @param arguments JVM arguments; those of this JVM that contradict them are left out
 * @param use       what it is used for
 * @param overrides the exception: differences that do matter, since a plan asks for them
 */
public record Conditions(String name, List<String> arguments, Use use, Overrides overrides) {
    /** As this JVM was started, to see how a seed runs in it. */
    public static final Conditions SAME =
            new Conditions("a fresh JVM", List.of(), new Use(false, false, Integer.MAX_VALUE));
    /** The same for a few short runs, which are over before C2 pays off. */
    public static final Conditions SAME_BRIEFLY =
            new Conditions(SAME.name, List.of("-XX:TieredStopAtLevel=1"), SAME.use);
    /** As this JVM was started, to run seeds instead of it: what they print is printed. */
    public static final Conditions FORK =
            new Conditions("a forked JVM", List.of(), new Use(false, true, Integer.MAX_VALUE));

    /** As this JVM was started, with classes that tell what orders threads: too slow for all seeds. */
    public static final Conditions SEES_RACES = new Conditions("a JVM with data race detection",
            List.of("-D" + JvmTuning.SEES_RACES + "=true"), new Use(false, false, Integer.MAX_VALUE));

    /** The same for a few short runs, as C2 pays only after some sixty worlds. */
    public static final Conditions SEES_RACES_SOON = new Conditions(SEES_RACES.name,
            Stream.concat(SEES_RACES.arguments.stream(), Stream.of("-XX:TieredStopAtLevel=1")).toList(),
            SEES_RACES.use);

    /** With the optimizing compiler and without the race detector's instrumentation, for a run that computes for long. */
    public static final Conditions FAST = new Conditions(SAME.name,
            List.of("-XX:TieredStopAtLevel=4", "-D" + JvmTuning.SEES_RACES + "=false"), SAME.use);

    /**
     * As this JVM was started, to run a seed in which a debugger is let in at this port once the run waits for one. The agent of the debugger
     * wants a command to start one by itself, for which {@code true} stands.
     */
    public static Conditions debuggedAt(int port) {
        return new Conditions("a JVM for the debugger",
                List.of("-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,includevirtualthreads=y,launch=true,onthrow="
                        + WaitsForDebugger.class.getName() + ",address=localhost:" + port),
                new Use(false, true, 1));
    }

    /** Whether somebody may look at it for as long as he likes. */
    boolean isDebugged() {
        return arguments.stream().anyMatch(argument -> argument.startsWith("-agentlib:jdwp"));
    }

    /** As this JVM was started, for one short run: C2 pays after some sixty worlds. */
    static final Conditions REPLAY = new Conditions("a JVM for a single seed", List.of("-XX:TieredStopAtLevel=1"),
            new Use(false, true, 1));

    private static final int MANY = Integer.MAX_VALUE;
    private static final int INTERPRETED = 12;
    private static final Pattern COLLECTOR = Pattern.compile("-XX:[+-]Use\\w*GC");
    private static final Pattern COMPILER =
            Pattern.compile("-Xint|-Xcomp|-Xmixed|-XX:TieredStopAtLevel=.*|-XX:[+-]TieredCompilation");

    /** Conditions without overrides. */
    public Conditions(String name, List<String> arguments, Use use) {
        this(name, arguments, use, new Overrides(Map.of(), Optional.empty()));
    }

    /**
     * The settings of this JVM that the other one replaces.
     *
     * @param properties system properties
     * @param assertions an {@link AssertionStatus} as text
     */
    public record Overrides(Map<String, String> properties, Optional<String> assertions) {
    }

    /** Returns a copy with these overrides. */
    public Conditions with(Overrides others) {
        return new Conditions(name, arguments, use, others);
    }

    /** The others under which a check runs seeds, the most telling first. */
    public static List<Conditions> others() {
        return List.of(
                of(new Use(true, false, MANY), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                of(new Use(false, false, MANY), "-XX:+UseZGC", "-XX:-TieredCompilation"),
                of(new Use(false, false, INTERPRETED), "-XX:+UseSerialGC", "-Xint"));
    }

    private static Conditions of(Use use, String... arguments) {
        var name = "a JVM with " + String.join(" ", arguments) + (use.load() ? " under load" : "");
        return new Conditions(name, List.of(arguments), use);
    }

    /**
     * What a JVM is used for.
     *
     * @param load    whether a thread beside the worlds keeps a processor busy now and then
     * @param printed whether what it prints is printed
     * @param most    how many seeds it gets: one that is slow takes time from others
     */
    public record Use(boolean load, boolean printed, int most) {
    }

    /** The arguments of a JVM that has {@code given}, but for these conditions. */
    List<String> appliedTo(List<String> given) {
        var applied = given.stream().filter(Predicate.not(this::isContradicted)).toList();
        var properties = overrides.properties.entrySet().stream().map(property -> "-D" + property);
        return Stream.of(applied.stream(), arguments.stream(), properties).flatMap(part -> part).toList();
    }

    private boolean isContradicted(String given) {
        return replaces(COLLECTOR, given) || replaces(COMPILER, given);
    }

    private boolean replaces(Pattern kind, String given) {
        return kind.matcher(given).matches() && arguments.stream().anyMatch(kind.asMatchPredicate());
    }
}
