package dev.detsim.tests.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.platform.engine.DiscoverySelector;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Surefire reruns a failed test in the same JVM, and selects it by its unique ID. It accepts the test if any rerun passes. */
@Tag("slow")
class RerunTest {
    private final Map<String, String> options =
            new HashMap<>(Map.of("detsim.seeds", "1", "detsim.explain", "0", "detsim.races", "off"));

    static class NamesItsSeed {
        @Simulation
        void fails(Sim sim) {
            throw new AssertionError("seed " + sim.seed());
        }
    }

    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class DependsOnAnother {
        private static boolean isDirty;

        @Test
        void first() {
            isDirty = true;
        }

        @Test
        void second() {
            assertFalse(isDirty, "dirty");
        }
    }

    @SpringJUnitConfig(AtomicBoolean.class)
    static class BreaksABean {
        @Test
        void breaks(@Autowired AtomicBoolean isDirty) {
            isDirty.set(true);
        }
    }

    @SpringJUnitConfig(AtomicBoolean.class)
    static class NeedsTheBean {
        @Autowired
        AtomicBoolean isDirty = new AtomicBoolean();

        @Test
        void needs() {
            assertFalse(isDirty.get(), "dirty");
        }
    }

    private List<String> failures(DiscoverySelector... selectors) {
        return Run.of(options, List.of(selectors)).failures().stream()
                .map(failure -> failure.toString().lines().findFirst().orElseThrow()).toList();
    }

    @Test
    void aRerunHasTheSameRandomBase() {
        options.put("detsim.base", "random");
        var first = failures(selectClass(NamesItsSeed.class));

        assertThat(failures(selectUniqueId("[engine:detsim]/[class:%s]".formatted(NamesItsSeed.class.getName()))))
                .hasSize(1).isEqualTo(first);
    }

    @Test
    void aPlainTestIsRerunInTheWorldInWhichItFailed() {
        options.put("detsim.all", "true");
        var first = failures(selectClass(DependsOnAnother.class));

        assertThat(failures(selectUniqueId(
                "[engine:junit-jupiter]/[class:%s]/[method:second()]".formatted(DependsOnAnother.class.getName()))))
                .hasSize(1).isEqualTo(first);
    }

    @Test
    void aRerunFollowsTheClassThatHasBrokenItsSpringContext() {
        options.put("detsim.all", "true");
        assertThat(failures(selectClass(BreaksABean.class), selectClass(NeedsTheBean.class))).hasSize(1);

        assertThat(failures(selectUniqueId(
                "[engine:junit-jupiter]/[class:%s]/[method:needs()]".formatted(NeedsTheBean.class.getName()))))
                .singleElement().asString().contains("dirty");
    }
}
