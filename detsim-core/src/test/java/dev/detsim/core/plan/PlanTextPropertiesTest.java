package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.Faults;
import dev.detsim.core.fault.DrawnFaults;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Site;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** What holds for all plans, and for what is left of them when a hand slips or a disk is full. */
class PlanTextPropertiesTest {
    private static final List<String> NODES = List.of("at", "for", "n1", "N1", "10.0.0.7", "a-b.c");
    private static final List<String> WORDS =
            List.of("after", "for", "in", "visit", "site", "#1", "[]", "<init>", "größe");

    @Property(tries = 100, seed = "1")
    void whatIsWrittenIsReadBack(@ForAll("plans") RunPlan plan) {
        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
    }

    /** Older releases wrote no {@code format} line, or a lower number, and other keywords. */
    @Property(tries = 100, seed = "4")
    void olderFormatsLoseNoLine(@ForAll("plans") RunPlan plan, @ForAll @IntRange(min = 1, max = 5) int format) {
        String text = PlanText.of(plan);
        String body = text.substring(text.indexOf('\n') + 1);
        String old = format == 1 ? body.replace("\ndelay", "\nhold-up") : "format " + format + "\n" + body;
        assertThat(PlanText.of(PlanText.parse(old))).endsWith(body);
    }

    @Property(tries = 500, seed = "5")
    void everyDelayIsReadBack(@ForAll long seed) {
        Delay delay = delay(1, new Random(seed));
        assertThat(DelayReader.read(delay.line())).isEqualTo(delay);
    }

    /** Another plan may come of it, but what each line says is in it. */
    @Property(tries = 500, seed = "2", edgeCases = EdgeCasesMode.NONE)
    void mangledPlanIsReadWholeOrRefused(@ForAll("plans") RunPlan plan, @ForAll("slips") String slip,
            @ForAll @IntRange(max = 10_000) int at, @ForAll @IntRange(max = 9) int lost) {
        String text = PlanText.of(plan);
        int begin = at % text.length();
        String mangled = text.substring(0, begin) + slip + text.substring(Math.min(text.length(), begin + lost));
        try {
            RunPlan read = PlanText.parse(mangled);
            assertThat(PlanText.parse(PlanText.of(read))).isEqualTo(read);
            assertThat(items(PlanText.of(read))).isEqualTo(items(mangled));
        } catch (IllegalArgumentException refused) {
            assertThat(refused).message().matches("(?s)line \\d+ of the plan \\[.*]: .*expected .*");
        }
    }

    private static long items(String text) {
        return text.lines().filter(line -> line.matches("[^\\w#]*(fault|speed|delay|turn)\\b.*")).count();
    }

    @Property(tries = 100, seed = "3")
    void otherTextIsNoPlan(@ForAll String text) {
        assertThatThrownBy(() -> PlanText.parse("sed " + text)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("line 1 of the plan [sed");
    }

    @Provide
    Arbitrary<String> slips() {
        return Arbitraries.oneOf(
                Arbitraries.of("", " ", "\t", "\r", "\n", "\r\n", "\u00A0", "\uFEFF", "\0", "#", ",", ".", "-", "9",
                        "s",
                        "\nseed 1\n", "\nfaults drawn\n", "\nturn n1.1/0 1ns 1\n", "\nfault loss at 1s for 1s of 1%\n",
                        "\nspeed n1 1ns\n", "99999999999999999999", "ä", "٣", "\uD83D"),
                Arbitraries.strings().ofMaxLength(3));
    }

    @Provide
    Arbitrary<RunPlan> plans() {
        return Arbitraries.longs().map(PlanTextPropertiesTest::plan);
    }

    private static RunPlan plan(long seed) {
        Random random = new Random(seed);
        RunPlan plan = RunPlan.of(seed).named(random.nextBoolean() ? "" : "com.example.ShopTest.adds 1, then 2")
                .limited(Duration.ofNanos(1 + random.nextLong(Long.MAX_VALUE))).scheduled(threads(random))
                .dated(Instant.ofEpochSecond(random.nextLong(7_000_000_000L), random.nextInt(1_000_000_000)));
        RunPlan wide = random.nextBoolean() ? plan : plan.onProcessors(1 + random.nextInt(9_999));
        RunPlan struck = random.nextBoolean() ? wide : wide.struck(faults(seed, random.nextInt(20)));
        return random.nextBoolean() ? struck
                : struck.on(new DiskSpeed(Duration.ofNanos(random.nextLong(10_000_000_000L)),
                        Duration.ZERO, random.nextInt(21)));
    }

    /** As the product draws them. */
    private static List<FaultEvent> faults(long seed, int count) {
        Faults all = Faults.swarm().quorum(0);
        return Stream.generate(new DrawnFaults(new Draws(seed, "faults"), all, NODES, 0)::next).limit(count)
                .map(PlanTextPropertiesTest::placed).toList();
    }

    /** Those that wait for an effect may name it by its place instead. */
    private static FaultEvent placed(FaultEvent fault) {
        return fault.effect() % 2 == 0 ? fault
                : fault.before(new Place("Socket.connect", "com.example.Store.save", fault.effect()), fault.duration());
    }

    private static Delay delay(int i, Random random) {
        String node = oneOf(NODES, random);
        String thread = node + ".1/" + i;
        Anchor at = switch (random.nextInt(8)) {
            case 0 -> new Hint.SiteNumber(node, random.nextInt(), random.nextInt(3));
            case 1 ->
                new Hint.AtPlace(node, new Place("Socket.connect", "com.example.Store.save", 1 + random.nextInt(9)));
            case 2 -> new Hint.ThreadPoint(thread, i * 7L);
            case 3 -> new Hint.RunPoint(i * 7L);
            default -> position(node, random);
        };
        return random.nextBoolean() ? Delay.preemption(at, thread)
                : new Delay(at, random.nextLong(1L << 50), random.nextBoolean(), Optional.empty());
    }

    private static Position position(String node, Random random) {
        Site kind = Site.of(oneOf(
                List.of(Point.START, Point.YIELD, Point.UNPARK, Point.NOTIFY, Point.UNLOCK, Point.NETWORK, Point.DISK),
                random));
        Site previous = oneOf(List.of(Site.NOTHING, instruction(random), instruction(random)), random);
        return new Position(node,
                oneOf(List.of(kind, Site.COLLECTION, instruction(random), instruction(random)), random),
                Optional.of(previous).filter(_ -> random.nextBoolean()),
                oneOf(List.of(Position.EVERY, 1, 999_999_999), random));
    }

    /** Fields and methods may have the names of keywords. */
    private static Site instruction(Random random) {
        String word = oneOf(WORDS, random);
        String operation = oneOf(List.of("read " + word, "write " + word, "call A." + word, "pass A." + word,
                "synchronize", "initialize"), random);
        var named = new Site(operation, 1 + random.nextInt(99),
                "a.B$1." + oneOf(WORDS, random) + oneOf(List.of("()", "(int,C$D[])"), random));
        return oneOf(List.of(named, named, Site.unnamed(random.nextInt())), random);
    }

    private static <T> T oneOf(List<T> values, Random random) {
        return values.get(random.nextInt(values.size()));
    }

    private static ThreadPlan threads(Random random) {
        Optional<List<Delay>> holdUps = Optional.of(IntStream.range(0, random.nextInt(5))
                .mapToObj(i -> delay(i, random)).toList());
        Optional<List<Turn>> turns = Optional.of(IntStream.range(0, random.nextInt(9))
                .mapToObj(i -> new Turn(NODES.get(i % 6) + ".1/" + i, random.nextInt(1_000_000), i)).toList());
        Delays often = Delays.values()[random.nextInt(Delays.values().length)];
        boolean isPlain = random.nextBoolean();
        return new ThreadPlan(
                Optional.of(new SwitchRates(random.nextInt(64), random.nextInt(65), random.nextInt(65),
                        isPlain, isPlain && random.nextBoolean(), random.nextBoolean(), random.nextBoolean()))
                        .filter(_ -> random.nextBoolean()),
                NODES.stream().filter(_ -> random.nextBoolean()).map(n -> new NodeSpeed(n, random.nextInt(100_000)))
                        .toList(),
                often, holdUps.filter(_ -> random.nextBoolean()), turns.filter(_ -> random.nextBoolean()), false,
                random.nextInt(3));
    }
}
