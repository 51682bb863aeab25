package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.DiskSpeed;
import dev.detsim.FaultKind;
import dev.detsim.core.trace.Point;
import dev.detsim.core.trace.Site;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlanTextTest {
    private static final PlanSettings FORMAT_1 = PlanText.parse("format 1").settings();
    private static final Site TAKE = new Site("read seats", 1, "com.example.Desk.take(int,String[])");
    private static final RunPlan PLAN = RunPlan.of(-7).named("a test").limited(Duration.ofMillis(1_500)).struck(
            List.of(new FaultEvent(FaultKind.KILL, 1_250_000_000, 600_000_000, List.of("n1", "n3"), 0).before(3),
                    new FaultEvent(FaultKind.KILL, 0, 1, List.of("n2"), 0)
                            .before(new Place("rename", "com.example.Store.save", 3), 600_000_000),
                    new FaultEvent(FaultKind.SLOW_LINK, 2_000_000_001, 1_000_000_000, List.of("n1", "n2"), 30),
                    new FaultEvent(FaultKind.LOSS, 4_000_000_000L, 20, List.of(), 12),
                    new FaultEvent(FaultKind.BANDWIDTH, 5_000_000_000L, 20, List.of(), 100),
                    new FaultEvent(FaultKind.CLOCK_JUMP, 5_000_000_001L, 20, List.of("n1"), -3_000),
                    new FaultEvent(FaultKind.DISK_ERROR, 5_000_000_002L, 20, List.of("n2"), 50),
                    new FaultEvent(FaultKind.BRIDGE, 6_000_000_000L, 20, List.of("n3", "n1", "n2"), 0)))
            .scheduled(new ThreadPlan(Optional.of(new SwitchRates(8, 4, 16)), List.of(new NodeSpeed("n1", 4_000)),
                    Delays.RANDOM,
                    Optional.of(List.of(
                            new Delay(new Position("n1", TAKE, Optional.empty(), 2), 25_000),
                            Delay.preemption(
                                    new Position("n1", Site.of(Point.UNLOCK), Optional.of(TAKE), Position.EVERY),
                                    "n1.2/8"),
                            new Delay(new Hint.AtPlace("n1", new Place("access", "com.example.Desk.take", 2)), 25_000,
                                    true, Optional.empty()),
                            Delay.preemption(new Hint.ThreadPoint("n1.2/7", 12), "n1.2/8"),
                            new Delay(new Hint.ThreadPoint("at.1/2", 13), 5),
                            new Delay(new Hint.RunPoint(1207), 25_000),
                            new Delay(new Hint.RunPoint(1300), 2_000_000_000, true, Optional.empty()),
                            new Delay(new Hint.SiteNumber("n1", 0x3fa2c1d0, 2), 7))),
                    Optional.of(List.of(new Turn("test.1/0", 65, 4), new Turn("a-b.c.12/130", 80, 0)))))
            .dated(Instant.parse("2028-02-29T23:59:50.25Z")).onProcessors(2);

    @Test
    void isWhatAPersonCanEdit() {
        assertThat(PlanText.of(PLAN)).isEqualTo("""
                format 9
                seed -7
                test a test
                date 2028-02-29T23:59:50.250Z
                processors 2
                time-limit 1.5s
                disks random
                faults listed
                fault kill n1,n3 at 1.25s effect 3 for 0.6s
                fault kill n2 before rename 3 in com.example.Store.save for 0.6s
                fault slow-link n1,n2 at 2.000000001s for 1s by 30ms
                fault loss at 4s for 0.00000002s of 12%
                fault bandwidth at 5s for 0.00000002s to 100kB/s
                fault clock-jump n1 at 5.000000001s for 0.00000002s by -3000ms
                fault disk-error n2 at 5.000000002s for 0.00000002s of 50%
                fault bridge n3,n1,n2 at 6s for 0.00000002s
                switches accesses 8 starts 4 others 16
                speed n1 4000ns
                delays listed
                delay n1 at read seats #1 in com.example.Desk.take(int,String[]) visit 2 for 25000ns
                delay n1 at unlock after read seats #1 in com.example.Desk.take(int,String[]) every visit for n1.2/8
                delay n1 before access 2 in com.example.Desk.take for 25000ns with its process
                delay n1.2/7 at 12 for n1.2/8
                delay at.1/2 at 13 for 5ns
                delay at 1207 for 25000ns
                delay at 1300 for 2000000000ns with its process
                delay n1 at site 3fa2c1d0 visit 2 for 7ns
                schedule listed
                turn test.1/0 65ns 4
                turn a-b.c.12/130 80ns 0
                """);
    }

    @Test
    void deprecatedKeywordsMeanTheSame() {
        for (RunPlan plan : List.of(PLAN, RunPlan.of(3),
                RunPlan.of(3).named("hold-up drawn").doing(List.of("drawn")))) {
            String old = PlanText.of(plan).replace("\ndelay", "\nhold-up").replace(" random\n", " drawn\n");
            assertThat(old).contains("\nhold-ups ", "\ndisks drawn\n");
            assertThat(PlanText.parse(old)).isEqualTo(plan);
        }
        assertThat(PlanText.hash("# hash 0000000000000023 with detsim 0.1.0\nseed 3\n")).hasValue(0x23L);
    }

    @Test
    void laterTurnsOfAThreadCanBeSkipped() {
        assertThat(PlanText.parseWithFirstTurns(PlanText.of(PLAN) + "turn test.1/0 9ns 1\n")).isEqualTo(PLAN);
    }

    @Test
    void operationsAreListedOrAllRun() {
        RunPlan some = PlanText.parse("seed 0\noperations listed\noperation order  7\noperation #8 at once");
        assertThat(some.operations()).contains(List.of("order 7", "#8 at once"));
        assertThat(PlanText.of(some)).contains("\noperations listed\noperation order 7\noperation #8 at once\nfaults ");
        assertThat(PlanText.parse(PlanText.of(some))).isEqualTo(some);
        assertThat(PlanText.parse("seed 0").operations()).isEmpty();
    }

    @Test
    void threadsMayGoOnUntilTheyWait() {
        RunPlan calm = PlanText.parse("seed 0\nschedule calm");
        assertThat(calm.threads().isCalm()).isTrue();
        assertThat(PlanText.of(calm)).endsWith("\nschedule calm\n");
        assertThat(PlanText.parse("seed 0\nschedule random").threads().isCalm()).isFalse();
    }

    /** A plan of before it named a date stays the run that it was. */
    @Test
    void withoutADateAWorldBeginsWhereItDid() {
        assertThat(PlanText.parse("seed 0").date()).isEqualTo("2025-01-01T00:00:00Z");
    }

    /** A plan of before it named the processors has as many as it had. */
    @Test
    void withoutProcessorsAMachineHasFour() {
        assertThat(PlanText.parse("seed 0").processors()).hasValue(4);
    }

    /** A plan of before there were points in plain memory stays the run that it was. */
    @Test
    void withoutAWordOfItPlainMemoryHasNoPoints() {
        String old = "seed 0\nswitches accesses 8 starts 4 others 16";
        assertThat(PlanText.parse(old).threads().switches()).contains(new SwitchRates(8, 4, 16, false));
        RunPlan plain = PlanText.parse(old + " with plain memory");
        assertThat(plain.threads().switches()).contains(new SwitchRates(8, 4, 16, true));
        assertThat(PlanText.parse(PlanText.of(plain))).isEqualTo(plain);
    }

    @Test
    void isReadBack() {
        assertThat(PlanText.parse(PlanText.of(PLAN))).isEqualTo(PLAN);
        assertThat(PlanText.parse(PlanText.of(RunPlan.of(3)))).isEqualTo(RunPlan.of(3));
        assertThat(PlanText.parse(PlanText.of(PLAN.on(DiskSpeed.SPINNING)))).isEqualTo(PLAN.on(DiskSpeed.SPINNING));
        assertThat(PlanText.parse("\n# only this\n  seed   5 \n"))
                .isEqualTo(RunPlan.of(5).with(FORMAT_1).onProcessors(4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            seed x                                | expected a line such as seed 42, with an integer from -9223372036854775808 to 9223372036854775807
            seed 9999999999999999999              | expected a line such as seed 42, with an integer from -9223372036854775808 to 9223372036854775807
            seed 1;seed 2                         | line 1 already sets [seed]: expected only one such line; remove one
            faults listed;fault loss at 4s for 1s of 1%;faults random | line 1 already sets [faults]: expected only one such line; remove one
            speed n1 1ns;speed n2 1ns;speed n1 2ns | line 1 already sets [speed n1]: expected only one such line; remove one
            delays listed;delay at 7 for 1ns;delay at 7 for 2ns | line 2 already sets [delay at 7]: expected only one such line; remove one
            hold-ups listed;delays none           | line 1 already sets [delays]: expected only one such line; remove one
            time-limit 20000000000s               | expected a time of at most 9223372036s
            time-limit 0.0s                       | expected a time limit greater than 0, such as time-limit 600s
            sead 3                                | expected a line that starts with seed, test, failure, date, processors, time-limit, disks, format, option, operations, operation, faults, fault, switches, speed, delays, delay, schedule, cut or turn
            date today                            | expected a date from 1970 to 2199, such as 2028-02-29, or a date and time
            processors 0                          | expected processors random, or processors 4
            date 2027-02-29                       | expected a date from 1970 to 2199
            disks fast                            | expected disks random, or disks cached 1000ns forced 100000ns doublings 10
            disks cached 1ns forced 1ns doublings 30 | the number of latency doublings is [30]: expected 0 to 20
            faults some                           | expected random or listed
            operations some                       | expected operations listed
            operation order 7                     | expected the line [operations listed] before it
            operations listed;operation           | expected operation NAME
            faults listed;fault kil n1 at 1s for 1s | unknown fault kind [kil]: expected one of [kill, pause
            faults listed;fault kill n1 at 1 for 1s | expected fault KIND NODE,NODE at 1.5s for 0.2s
            faults listed;fault kill n1 at 20000000000s for 1s | expected a time of at most 9223372036s
            faults listed;fault kill n1 at 9000000000s for 900000000s | expected a time of at most 9223372036s
            faults listed;fault kill at 1s for 1s | the nodes of kill are []: expected one or more nodes, such as n1 or n1,n3
            faults listed;fault pause n1,n2 at 1s for 1s | the nodes of pause are [n1, n2]: expected one node
            faults listed;fault loss n1 at 1s for 1s of 12% | the nodes of loss are [n1]: expected no node, because this fault affects all packets
            faults listed;fault slow-link a,b,c at 1s for 1s by 1ms | the nodes of slow-link are [a, b, c]: expected the sender
            faults listed;fault kill n1,n2,n1 at 1s for 1s | the nodes of kill are [n1, n2, n1]: expected distinct names separated by commas
            faults listed;fault kill n1,,n2 at 1s for 1s | the nodes of kill are [n1, , n2]: expected distinct names separated by commas
            faults listed;fault bridge n1,n2 at 1s for 1s | the nodes of bridge are [n1, n2]: expected three nodes or more
            faults listed;fault majorities-ring a,b,c at 1s for 1s | the nodes of majorities-ring are [a, b, c]: expected four nodes or more
            faults listed;fault loss at 4s for 1s | the strength of loss is []: expected a percentage from 0 to 100, such as [of 12%]
            faults listed;fault loss at 4s for 1s by 12ms | the strength of loss is [by 12ms]: expected a percentage
            faults listed;fault loss at 4s for 1s of 200% | the strength of loss is [of 200%]: expected a percentage from 0 to 100
            faults listed;fault slow-link n1 at 4s for 1s of 30% | the strength of slow-link is [of 30%]: expected the added latency
            faults listed;fault slow-link a,b at 4s for 1s by 3ms inbound | the nodes of slow-link are [a, b]: expected one node, whose packets are delayed
            faults listed;fault clock-jump n1 at 4s for 1s by 3ms inbound | the strength of clock-jump is [by 3ms inbound]: expected the size
            faults listed;fault bandwidth at 4s for 1s to 0kB/s | the strength of bandwidth is [to 0kB/s]: expected the bandwidth limit
            faults listed;fault kill n1 at 4s for 1s of 30% | the strength of kill is [of 30%]: expected nothing after its duration
            faults listed;fault kill n1 before write 0 in C.d for 1s | expected fault KIND NODE,NODE at 1.5s for 0.2s
            faults listed;fault loss before write 1 in C.d for 1s of 1% | the fault names no node that could reach [C.d]: expected a time instead, such as [at 1.5s]
            delays never                        | expected delays listed, delays random, delays none or delays always
            fault kill n1 at 1s for 1s            | expected the line [faults listed] before it
            switches often                        | expected switches random, or switches accesses 8 starts 4 others 16
            switches accesses 8 starts 80 others 1 | the switch rates are [8, 80, 1]: expected 0 or more for accesses
            speed n1 fast                         | expected speed NODE 4000ns
            schedule quiet                        | expected random, listed or calm
            turn test 65ns 4                      | expected turn NODE.RUN/THREAD 65ns POINTS
            """)
    void lineThatCannotBeReadIsNamed(String text, String expected) {
        String[] lines = text.split(";");
        assertThatThrownBy(() -> PlanText.parse(String.join("\n", lines))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(
                        "line " + lines.length + " of the plan [" + lines[lines.length - 1] + "]: " + expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"delay at 1s for 1ns", "delay n1 at 7 for 1ns", "delay n1 before access 0 in C.d for 1ns",
        "delay at 7 for n1", "delay n1 at read x #0 in C.d() visit 1 for 1ns",
        "delay n1 at read x #1 in C.d visit 1 for 1ns", "delay n1 at reed x #1 in C.d() visit 1 for 1ns",
        "delay n1 at read x #1 in C.d() for 1ns", "delay n1 at read x #1 in C.d() after unlock visit 1 for 1ns"})
    void aWrongDelayIsNamed(String line) {
        lineThatCannotBeReadIsNamed("delays listed;" + line,
                "expected delay NODE at OPERATION #1 in CLASS.METHOD(TYPES) visit 2 for 25000ns");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n\n", "# hash 0123456789abcdef\n"})
    void emptyPlanIsNone(String text) {
        assertThatThrownBy(() -> PlanText.parse(text))
                .hasMessage("the plan is empty: expected at least one line, such as seed 0");
    }

    /** A method may have any name in Kotlin. */
    @Test
    void testsAreKnownWithAnySpaces() {
        String name = "com.example.ShopTest.adds 1,  then\u00A02";
        assertThat(PlanText.parse(PlanText.of(RunPlan.of(0).named(name))).test()).isEqualTo(PlanText.test(name));
    }

    /** Some were written by hand so. */
    @Test
    void withoutASeedItIsTheFirst() {
        assertThat(PlanText.parse("faults random\n")).isEqualTo(RunPlan.of(0).with(FORMAT_1).onProcessors(4));
    }

    /** Nor is it in what else is printed of an exception. */
    @ParameterizedTest
    @ValueSource(strings = {"%s", "fault %s", "seed %s", "fault %s at 1s for 1s", "fault kill at 1s for 1s %s",
        "fault pause a,%s at 1s for 1s", "speed %s 1ns\nspeed %1$s 1ns"})
    void lineThatIsNoneIsNotQuotedWhole(String form) {
        String text = form.formatted("😀".repeat(100_000));
        assertThatThrownBy(() -> PlanText.parse("faults listed\n" + text)).hasNoCause()
                .message().hasSizeLessThan(3_000).contains("😀…").contains("expected ");
    }

    /** As editors, other systems and people write them. */
    @ParameterizedTest
    @ValueSource(strings = {"seed 5\rfaults listed\rfault kill n1,n2 at 1s for 2s",
        "seed\u00A05\nfaults\tlisted\r\n\u3000fault kill n1 , n2 at 1.0s for 2s ",
        "\uFEFFseed 5\n\uFEFFfaults listed\nfault kill n1, n2 at 1s for 02s"})
    void spacesAndEndsOfLinesAreThoseOfAnyEditor(String text) {
        assertThat(PlanText.parse(text)).isEqualTo(RunPlan.of(5).with(FORMAT_1).onProcessors(4).struck(
                List.of(new FaultEvent(FaultKind.KILL, 1_000_000_000, 2_000_000_000, List.of("n1", "n2"), 0))));
    }

    /** Such names are allowed. */
    @Test
    void nodeIsCalledAt() {
        RunPlan plan = RunPlan.of(0)
                .struck(List.of(new FaultEvent(FaultKind.PAUSE, 200_000_000, 1_000_000_000, List.of("at"), 0)));
        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
    }

    @Test
    void saysWhatWroteIt() {
        String text = PlanText.of(PLAN, 0x23L);
        assertThat(text).startsWith("# trace hash 0000000000000023, written by detsim ").contains(" on JDK 25")
                .endsWith(PlanText.of(PLAN));
        assertThat(PlanText.parse(text)).isEqualTo(PLAN);
        assertThat(PlanText.hash(text)).hasValue(0x23L);
        assertThat(PlanText.hash(PlanText.of(PLAN))).isEmpty();
    }
}
