package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.Faults;
import dev.detsim.core.fault.DrawnFaults;
import dev.detsim.core.random.Draws;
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

    @Property(tries = 100, seed = "1")
    void whatIsWrittenIsReadBack(@ForAll("plans") RunPlan plan) {
        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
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

    /** Places first, as they have no number by which plans order them. */
    private static HoldUp holdUp(int i, Random random) {
        HoldUp drawn = new HoldUp(i * 7L, random.nextLong(1L << 50), random.nextBoolean());
        String thread = NODES.get(random.nextInt(6)) + ".1/" + i;
        return switch (i == 0 ? 0 : random.nextInt(1, 4)) {
            case 0 -> random.nextBoolean() ? drawn.at("n1", new Visit(random.nextInt(), random.nextInt(3)))
                    : drawn.before("n1", new Place("Socket.connect", "com.example.Store.save", 1 + random.nextInt(9)));
            case 1 -> drawn.at(thread, drawn.point());
            case 2 -> HoldUp.of(thread, drawn.point(), thread);
            default -> drawn;
        };
    }

    private static ThreadPlan threads(Random random) {
        Optional<List<HoldUp>> holdUps = Optional.of(IntStream.range(0, random.nextInt(5))
                .mapToObj(i -> holdUp(i, random)).toList());
        Optional<List<Turn>> turns = Optional.of(IntStream.range(0, random.nextInt(9))
                .mapToObj(i -> new Turn(NODES.get(i % 6) + ".1/" + i, random.nextInt(1_000_000), i)).toList());
        Delays often = Delays.values()[random.nextInt(Delays.values().length)];
        boolean isPlain = random.nextBoolean();
        return new ThreadPlan(
                Optional.of(new SwitchRates(random.nextInt(64), random.nextInt(65), random.nextInt(65),
                        isPlain, isPlain && random.nextBoolean())).filter(_ -> random.nextBoolean()),
                NODES.stream().filter(_ -> random.nextBoolean()).map(n -> new NodeSpeed(n, random.nextInt(100_000)))
                        .toList(),
                often, holdUps.filter(_ -> random.nextBoolean()), turns.filter(_ -> random.nextBoolean()), false,
                random.nextInt(3));
    }
}
