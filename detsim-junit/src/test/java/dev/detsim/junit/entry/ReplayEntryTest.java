package dev.detsim.junit.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.agent.AgentException;
import dev.detsim.tests.junit.scan.ScannedSample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** What a build tool does with the command of a report, whose test may have another name by now. */
class ReplayEntryTest {
    private static final String NOTHING = "detsim.seed or detsim.plan is set, but none of the selected tests";
    private static final Map<String, String> SEED = Map.of("detsim.seed", "12");

    private final String named = System.getProperty("test");

    /** This test may have been asked for by its name. */
    @BeforeEach
    void forgetWhatSurefireWasAskedFor() {
        System.clearProperty("test");
    }

    @AfterEach
    void remember() {
        System.clearProperty("test");
        if (named != null) {
            System.setProperty("test", named);
        }
    }

    /** As build tools have one for the names of methods. */
    private record Named(boolean isThere) implements PostDiscoveryFilter {
        @Override
        public FilterResult apply(TestDescriptor test) {
            return FilterResult.includedIf(isThere);
        }
    }

    /** Surefire prints what ends a session. */
    @Test
    void aReplayWithoutATestFailsAtItsEnd() {
        System.setProperty("test", "ScannedSample#gone");
        assertThatThrownBy(() -> discover(ScannedSample.class, SEED, new Named(false)))
                .isInstanceOf(AgentException.class).hasMessageStartingWith(NOTHING);
        assertThatCode(() -> discover(ScannedSample.class, SEED, new Named(true))).doesNotThrowAnyException();
    }

    /** Gradle prints the tests that fail. */
    @Test
    void aReplayWithoutATestHasOneThatFails() {
        assertThat(discover(ScannedSample.class, SEED, new Named(false))).singleElement().asString()
                .startsWith(NOTHING);
        assertThat(discover(ScannedSample.class, SEED, new Named(true))).containsExactly("passes()");
    }

    /** It would pass on the plain JVM, as it mostly does. */
    @Test
    void anOrdinaryTestCountsOnlyIfItRunsInAWorld() {
        assertThat(discover(getClass(), SEED, new Named(true))).anyMatch(test -> test.startsWith(NOTHING));
        assertThat(discover(getClass(), Map.of("detsim.seed", "12", "detsim.all", "true"), new Named(true)))
                .noneMatch(test -> test.startsWith(NOTHING));
    }

    /** Other modules of a build need not have any. */
    @Test
    void oneSeedForAllTestsIsNoReplay() {
        assertThat(discover(getClass(), SEED, test -> FilterResult.included("all")))
                .noneMatch(test -> test.startsWith(NOTHING));
        assertThat(discover(getClass(), Map.of("detsim.seeds", "12"), new Named(false))).isEmpty();
    }

    private static List<String> discover(Class<?> type, Map<String, String> knobs, PostDiscoveryFilter filter) {
        var config = LauncherConfig.builder().enableLauncherSessionListenerAutoRegistration(false)
                .enableLauncherDiscoveryListenerAutoRegistration(false).enablePostDiscoveryFilterAutoRegistration(false)
                .addLauncherSessionListeners(new ReplayEntry.End())
                .addLauncherDiscoveryListeners(new ReplayEntry.Discovery())
                .addPostDiscoveryFilters(new ReplayEntry()).build();
        try (var session = LauncherFactory.openSession(config)) {
            var plan = session.getLauncher().discover(LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClass(type)).filters(filter).configurationParameters(knobs).build());
            return plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream())
                    .filter(TestIdentifier::isTest).map(TestIdentifier::getDisplayName).toList();
        }
    }
}
