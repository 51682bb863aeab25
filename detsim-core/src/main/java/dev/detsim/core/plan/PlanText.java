package dev.detsim.core.plan;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.FaultKind;
import dev.detsim.RunResult;
import dev.detsim.core.secret.Secrets;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A plan as text that people read and edit, one thing a line:
 *
 * <pre>
 * format 9
 * option races stale
 * seed 42
 * test com.example.CacheTest.evicts
 * failure java.lang.AssertionError in com.example.Cache.get: the entry was evicted
 * date 2028-02-29T23:59:50Z
 * processors 2
 * time-limit 600s
 * disks cached 1000ns forced 100000ns doublings 10
 * operations listed
 * operation order 7
 * faults listed
 * fault kill n1,n3 at 1.25s for 0.6s
 * fault pause n2 at 1.5s effect 3 for 0.2s
 * fault kill n2 before fsync 3 in com.example.Log.append for 0.6s
 * fault reset n1 before operation 17 for 0.6s
 * fault slow-link n1,n2 at 2s for 1s by 30ms
 * fault slow-link n3 at 3s for 1s by 140ms inbound
 * fault loss at 4s for 1s of 12%
 * fault custom remove-member n2 at 5s for 0.6s
 * switches accesses 8 starts 4 others 16
 * speed n1 4000ns
 * delays listed
 * delay n1 at read seats #1 in com.example.Desk.take(int) visit 2 for 25000ns
 * delay test at unlock after write seats #1 in com.example.Desk.give() visit 3 for test.1/3
 * schedule listed
 * turn test.1/0 65ns 4
 * </pre>
 *
 * {@link PlanSettings} explains the options.
 * The world begins at the date; without that line, on 1 January 2025. Each machine has two processors; without that line, four.
 * Of the operations of the workload, only that with the name {@code order 7} runs; without a list, all do.
 * The turn is that of thread 0 in the first run of the node {@code test}: it takes 65 ns and goes on at four scheduling points.
 * The pause waits for the third effect of n2 on network or disk after 1.5 s, and strikes just before it; see {@link FaultEvent}.
 * The second kill strikes when n2 is about to do that for the third time; see {@link Place}.
 * A thread of n1 takes 4 to 8 µs to go on after it has waited. Each delay names a {@link Position}. The second one preempts its thread
 * and runs thread 3. With {@code schedule calm}, threads run until they block, unless they are delayed.
 * {@code schedule random variant 2} has the same workload and faults, but other thread choices and wakeup times. {@link Cut} explains the line {@code cut}.
 * {@code random} in place of {@code listed} leaves the faults, the delays or the schedule to the seed; delays may also be
 * {@code none} or {@code always} there. {@code switches accesses 8 starts 4 others 16 with plain memory} has points before accesses to
 * plain memory, too. {@code disks random}, {@code processors random} and {@code switches random} also leave the choice to the seed; see
 * {@link DiskSpeed} and {@link SwitchRates} for the numbers. Empty lines, and those that begin with {@code #}, are left out.
 * {@link OlderPlans} upgrades the earlier formats.
 */
public final class PlanText {
    static final String RANDOM = "random";
    static final String LISTED = "listed";
    static final String OPERATION = "operation ";
    static final String CALM = "schedule calm";
    private static final Pattern HASH = Pattern.compile("# (?:trace )?hash ([0-9a-f]{16})\\b");
    private static final long SECOND = 1_000_000_000;

    private PlanText() {
    }

    /** Returns the text of the plan of a run, which states the run's failure if it has one. */
    public static String of(RunPlan plan, RunResult run) {
        return of(plan.stating(StatedFailure.of(run)), run.hash());
    }

    /** The text of the plan of a run that had this hash. Its first line says that, and what ran it. */
    public static String of(RunPlan plan, long hash) {
        String version = PlanText.class.getPackage().getImplementationVersion();
        String lines = of(plan);
        return "# trace hash " + HexFormat.of().toHexDigits(hash) + ", written by detsim "
                + (version == null ? "development" : version)
                + " on JDK " + System.getProperty("java.vm.version") + SavedPlan.CHECKSUM + SavedPlan.checksum(lines)
                + '\n' + lines;
    }

    /** The hash of the run that a plan was written of; empty if its text does not say. */
    public static OptionalLong hash(String text) {
        return text.lines().map(HASH::matcher).filter(Matcher::lookingAt)
                .mapToLong(m -> HexFormat.fromHexDigitsToLong(m.group(1)))
                .findFirst();
    }

    /** The text of a plan. */
    public static String of(RunPlan plan) {
        StringBuilder text = new StringBuilder("format " + PlanReader.FORMAT + "\n" + plan.settings().text());
        String test = test(plan.test());
        text.append("seed ").append(plan.seed()).append(test.isEmpty() ? "" : "\ntest " + test)
                .append(plan.failure().map(shown -> "\nfailure " + shown).orElse(""))
                .append("\ndate ").append(plan.date()).append("\nprocessors ")
                .append(plan.processors().map(Object::toString).orElse(RANDOM)).append("\ntime-limit ")
                .append(seconds(plan.timeLimit().toNanos()))
                .append("\ndisks ").append(plan.disks().map(PlanText::words).orElse(RANDOM))
                .append(operations(plan)).append("\nfaults ").append(source(plan.faults())).append('\n');
        plan.faults().ifPresent(all -> all.forEach(e -> text.append(line(e)).append('\n')));
        append(plan.threads(), text);
        return text.toString();
    }

    /** Returns nothing if there is no list, as for most tests. The program composes the names, so they may contain secrets. */
    private static String operations(RunPlan plan) {
        return plan.operations().map(names -> names.stream().map(name -> "\n" + OPERATION + Secrets.mask(name))
                .collect(Collectors.joining("", "\noperations listed", ""))).orElse("");
    }

    private static void append(ThreadPlan threads, StringBuilder text) {
        text.append("switches ").append(threads.switches().map(PlanText::words).orElse(RANDOM)).append('\n');
        threads.speeds().forEach(s -> text.append(line(s)).append('\n'));
        text.append("delays ").append(delays(threads)).append('\n');
        threads.holdUps().ifPresent(all -> all.forEach(h -> text.append(h.line()).append('\n')));
        text.append(threads.isCalm() ? CALM : "schedule " + source(threads.turns()))
                .append(threads.variant() == 0 ? "" : " variant " + threads.variant()).append('\n');
        threads.cut().ifPresent(cut -> text.append(cut.line()).append('\n'));
        threads.turns().ifPresent(all -> all.forEach(t -> text.append(line(t)).append('\n')));
    }

    /** A list keeps the level that it was chosen under, because spurious wakeups and the speed of busy threads depend on it, too. */
    private static String delays(ThreadPlan threads) {
        return threads.holdUps().isEmpty() ? name(threads.often())
                : LISTED + (threads.often() == Delays.RANDOM ? "" : " from " + name(threads.often()));
    }

    /**
     * The plan that a text says.
     *
     * @throws IllegalArgumentException if a line cannot be read; the message names the line and what was expected
     */
    public static RunPlan parse(String text) {
        return new PlanReader().read(text);
    }

    /** Parses a plan, but keeps only the first turn of each thread. This is much faster for a long run, which has millions of turns. */
    public static RunPlan parseWithFirstTurns(String text) {
        Set<String> threads = new HashSet<>();
        return parse(text.lines().filter(line -> !line.startsWith("turn ") || threads.add(line.split(" ", 3)[1]))
                .collect(Collectors.joining("\n")));
    }

    /** The name of a test as it is in a plan that was read: with one space where there were several. */
    public static String test(String name) {
        return PlanReader.spaced(name);
    }

    private static String source(Optional<?> list) {
        return list.isPresent() ? LISTED : RANDOM;
    }

    private static String words(DiskSpeed s) {
        return "cached " + s.cached().toNanos() + "ns forced " + s.forced().toNanos() + "ns doublings " + s.doublings();
    }

    private static String words(SwitchRates r) {
        return "accesses " + r.accesses() + " starts " + r.starts() + " others " + r.others()
                + (r.plain() ? " with plain memory" : "") + (r.libraries() ? " and libraries" : "")
                + (r.coarse() ? " coarse" : "") + (r.throttled() ? " throttled" : "");
    }

    static String line(NodeSpeed s) {
        return "speed " + s.node() + ' ' + s.nanos() + "ns";
    }

    static String line(Turn t) {
        return "turn " + t.thread() + ' ' + t.nanos() + "ns " + t.points();
    }

    /** The line of a fault. */
    public static String line(FaultEvent e) {
        String targets = e.targets().isEmpty() ? "" : " " + String.join(",", e.targets());
        String strength = switch (e.kind()) {
            case SLOW_LINK, CLOCK_JUMP -> " by " + e.strength() + "ms"
                    + e.steady().map(direction -> " " + direction.name().toLowerCase(Locale.ROOT)).orElse("");
            case LOSS, REORDERING, CORRUPTION, DISK_ERROR, SLOW_STATEMENT ->
                e.strength() == FaultEvent.ONCE ? " once" : " of " + e.strength() + "%";
            case ERROR_REPLY -> " with " + ErrorReply.numbered(e.strength()).code();
            case BANDWIDTH -> " to " + e.strength() + "kB/s";
            case ROLLING_RESTART, KILL, PAUSE, PARTITION, PARTITION_ONE_WAY, HOLD, BRIDGE, MAJORITIES_RING, POWER_OFF,
                    DISK_STALL,
                    RESET, RESET_ONE_WAY, SILENT_CONNECTION, CUSTOM ->
                "";
        };
        String moment = e.place().map(Place::toString)
                .orElseGet(() -> e.operation() > 0 ? "before operation " + e.operation()
                        : "at " + seconds(e.at()) + (e.effect() == 0 ? ""
                                : " " + e.counting().name().toLowerCase(Locale.ROOT) + " " + e.effect()));
        return "fault " + e.name() + targets + " " + moment + " for " + seconds(e.duration())
                + e.ofCall().map(CallFault::ending).orElse(strength);
    }

    /** The name of a kind of fault for people, in plans, counters and reports: {@code slow-link}. */
    public static String name(FaultKind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The word for how often delays are injected, in plans and outside: {@code always}. */
    public static String name(Delays often) {
        return often.name().toLowerCase(Locale.ROOT);
    }

    private static String seconds(long nanos) {
        return String.format(Locale.ROOT, "%d.%09d", nanos / SECOND, nanos % SECOND).replaceFirst("\\.?0+$", "") + "s";
    }
}
