package dev.detsim.core.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** What holds for the faults of each seed. */
class DrawnFaultsPropertiesTest {
    private static final int EVENTS = 60;

    @Property(tries = 300)
    void quorumIsKeptAtAnyTime(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int targets,
            @ForAll @IntRange(min = 0, max = 9) int wanted) {
        int quorum = Math.min(wanted, targets);
        List<FaultEvent> plan = plan(seed, Faults.swarm().quorum(quorum), targets);
        for (FaultEvent begun : plan) {
            Set<String> disabled = new TreeSet<>();
            plan.stream().filter(e -> e.at() <= begun.at() && begun.at() < e.end())
                    .forEach(e -> disabled.addAll(e.disabled()));
            assertThat(targets - disabled.size()).isGreaterThanOrEqualTo(quorum);
        }
    }

    @Property(tries = 200)
    void noTargetIsDisabledTwiceAtATime(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int targets) {
        List<FaultEvent> plan =
                plan(seed, Faults.swarm().quorum(0), targets).stream().filter(FaultEvent::disables).toList();
        for (FaultEvent a : plan) {
            assertThat(plan).noneMatch(b -> a != b && a.at() <= b.at() && b.at() < a.end()
                    && a.targets().stream().anyMatch(b.targets()::contains));
        }
    }

    @Property(tries = 200)
    void eventsAreInOrderAndWithinTheirBounds(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int targets) {
        long last = 0;
        for (FaultEvent e : plan(seed, Faults.swarm().quorum(targets / 2), targets)) {
            assertThat(e.at()).isGreaterThanOrEqualTo(last);
            assertThat(e.duration()).isPositive();
            assertThat(e.targets()).doesNotHaveDuplicates().isSubsetOf(names(targets));
            assertThat(FaultEvent.arranges(e.kind()) || e.kind() == FaultKind.SLOW_LINK
                    || e.targets().equals(e.targets().stream().sorted().toList()))
                    .isTrue();
            assertThat(e.strength()).isBetween(e.kind() == FaultKind.CLOCK_JUMP ? -8_388_608 : 0,
                    e.kind() == FaultKind.CLOCK_JUMP ? 8_388_608 : 200);
            last = e.at();
        }
    }

    @Property(tries = 100)
    void sameSeedSamePlan(@ForAll long seed) {
        List<FaultEvent> plan = plan(seed, Faults.swarm(), 5);
        assertThat(plan(seed, Faults.swarm(), 5)).isEqualTo(plan);
        assertThat(plan(seed + 1, Faults.swarm(), 5)).isNotEqualTo(plan);
    }

    @Example
    void allKindsOccur() {
        assertThat(seen(5)).isEqualTo(Faults.swarm().kinds());
    }

    private static Set<FaultKind> seen(int targets) {
        Set<FaultKind> seen = EnumSet.noneOf(FaultKind.class);
        LongStream.range(0, 30).forEach(seed -> plan(seed, Faults.swarm(), targets).forEach(e -> seen.add(e.kind())));
        return seen;
    }

    @Property(tries = 100)
    void onlyWishedKindsOccur(@ForAll long seed, @ForAll FaultKind one, @ForAll FaultKind two) {
        Assume.that(one != FaultKind.CUSTOM && two != FaultKind.CUSTOM); // CustomFaults chooses those.
        assertThat(plan(seed, Faults.swarm().only(one, two), 5)).extracting(FaultEvent::kind)
                .isSubsetOf(one, two);
        assertThat(plan(seed, Faults.swarm().without(one, two), 5)).extracting(FaultEvent::kind)
                .doesNotContain(one, two);
    }

    @Tag("slow")
    @Property(tries = 50)
    void withoutQuietThePlanStillAdvances(@ForAll long seed) {
        Faults restless = Faults.swarm().only(FaultKind.KILL).quorum(1).pace(Duration.ZERO, Duration.ofSeconds(1));
        assertThat(plan(seed, restless, 2)).hasSize(EVENTS);
    }

    /** Of one or two nodes no majority would be left. */
    @Property(tries = 200)
    void majorityStaysUpUnlessAnotherQuorumIsSet(@ForAll long seed, @ForAll @IntRange(min = 1, max = 9) int targets) {
        int majority = targets < 3 ? 0 : targets / 2 + 1;
        assertThat(plan(seed, Faults.swarm(), targets))
                .isEqualTo(plan(seed, Faults.swarm().quorum(majority), targets));
    }

    /** A bridge and a ring take more nodes; all else comes, kills and partitions among them. */
    @Property
    void smallClustersGetAllFaults(@ForAll @IntRange(min = 1, max = 3) int targets) {
        assertThat(seen(targets))
                .isEqualTo(Faults.swarm().without(FaultKind.BRIDGE, FaultKind.MAJORITIES_RING).kinds());
        assertThat(drawn(0, Faults.swarm(), targets).impossible()).isEmpty();
        assertThat(drawn(0, Faults.swarm().without(FaultKind.PARTITION), targets).impossible())
                .hasValue("faults that can never strike ["
                        + targets
                        + "] nodes: bridge, majorities-ring (only with 4 nodes or more)");
    }

    @Example
    void kindsThatStopNobodyNeedNoQuorum() {
        assertThat(plan(0, Faults.swarm().only(FaultKind.CLOCK_JUMP), 1)).hasSize(EVENTS);
        assertThat(plan(0, Faults.swarm().only(FaultKind.CLOCK_JUMP, FaultKind.KILL).quorum(2), 2))
                .noneMatch(FaultEvent::disables);
    }

    @Example
    void kindsThatCanNeverStrikeAreNamed() {
        assertThat(drawn(0, Faults.swarm(), 4).impossible()).isEmpty();
        assertThat(drawn(0,
                Faults.swarm().only(FaultKind.LOSS, FaultKind.PAUSE, FaultKind.KILL, FaultKind.BRIDGE).quorum(3), 3)
                .impossible()).hasValue("faults that can never strike [3] nodes: bridge (only with 4 nodes or more);"
                        + " kill, pause (not under a quorum of [3])");
        assertThatThrownBy(() -> plan(0, Faults.swarm().only(FaultKind.KILL, FaultKind.BRIDGE).quorum(3), 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(
                        "none of the enabled faults can be injected into [3] nodes: bridge (only with 4 nodes or more);"
                                + " kill (not under a quorum of [3]). Enable another fault kind, add nodes or lower"
                                + " the quorum");
    }

    @Example
    void mistakesAreNamed() {
        assertThatThrownBy(() -> plan(0, Faults.swarm().quorum(6), 5)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("quorum is [6] for [5] nodes: expected 0 to 5. Change it with Faults.quorum");
        assertThatThrownBy(() -> plan(0, Faults.swarm().quorum(-1), 5)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("quorum is [-1] for [5] nodes: expected 0 to 5. Change it with Faults.quorum");
        assertThatThrownBy(() -> plan(0, Faults.swarm().quorum(0), 0)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("fault injection targets [0] nodes: expected 1 or more");
    }

    private static List<FaultEvent> plan(long seed, Faults wishes, int targets) {
        return Stream.generate(drawn(seed, wishes, targets)::next).limit(EVENTS).toList();
    }

    private static DrawnFaults drawn(long seed, Faults wishes, int targets) {
        return new DrawnFaults(new Draws(seed, "faults"), wishes, names(targets), 0);
    }

    private static List<String> names(int count) {
        return IntStream.range(0, count).mapToObj(i -> "n" + i).toList();
    }
}
