package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.DaemonProcesses;
import java.lang.instrument.ClassFileTransformer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.assertj.core.api.Condition;
import org.assertj.core.description.Description;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.mockito.Mockito;

/** A daemon survives mocks, and each of its builds has the results of a fresh JVM. */
@Tag("slow")
class MocksInADaemonTest {
    private static final List<String> MOCKING = List.of("mocksTheProject", "mocksLibraries", "leavesMocksOpen");

    private Path directory;

    @BeforeEach
    void create(@TempDir Path temporary) {
        directory = temporary;
    }

    @AfterEach
    void endDaemons() {
        DaemonProcesses.endAll(directory);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void laterBuildsHaveTheResultsOfFreshJvms(boolean hasMockitosAgent) throws Exception {
        String jar = Mockito.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        String option = hasMockitosAgent ? "-javaagent:" + jar : "-ea";
        assertThat(build(false, option, MOCKING)).contains("started the daemon");

        for (var tests : List.of(List.of("usesTheMockedClasses"), MOCKING)) {
            String warm = build(false, option, tests);

            assertThat(warm).contains("running in the daemon");
            assertThat(results(warm)).hasSize(2 * tests.size()).isEqualTo(results(build(true, option, tests)));
        }
    }

    @Test
    void anotherTransformerOfMockitosInstrumentationEndsTheDaemon() throws Exception {
        assertThat(build(false, "-ea", List.of("addsATransformer"))).contains("started the daemon");

        assertThat(build(false, "-ea", List.of("addsATransformer"))).doesNotContain("running in the daemon");
        assertThat(build(false, "-ea", List.of("addsATransformer"))).contains("another Java agent was attached");
    }

    /** With the race detector, the measured length of a build would decide which daemon the next one gets. */
    private String build(boolean isCi, String option, List<String> tests) throws Exception {
        return AnotherJvm.of(Sample.class.getName(), tests)
                .options("-Ddetsim.date=2028-02-29", "-Ddetsim.races=off", option)
                .environment(Map.of("CI", String.valueOf(isCi), "XDG_RUNTIME_DIR", directory.toString())).run()
                .output();
    }

    /** Returns what the tests have printed, and their trace hashes. */
    private static List<String> results(String output) {
        return output.lines().filter(line -> line.matches(".*(observed |seed 0 passed: ).*")).toList();
    }

    @SuppressWarnings("DirectInvocationOnMock") // The mocks themselves are under test.
    static class Sample {
        interface Prices {
            int of(String item);
        }

        static final class Stock {
            int size() {
                return 0;
            }
        }

        public static void main(String[] tests) {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(
                            Stream.of(tests).map(test -> DiscoverySelectors.selectMethod(Sample.class, test)).toList())
                    .build());
        }

        @Simulation(seed = 0)
        void mocksTheProject() {
            var prices = mock(Prices.class);
            var stock = mock(Stock.class);
            when(prices.of("tea")).thenReturn(3);
            when(stock.size()).thenReturn(4);

            assertThat(prices.of("tea") * stock.size()).isEqualTo(12);
            System.out.println("observed " + List.of(prices.getClass(), prices.getClass().hashCode(), prices));
        }

        @Simulation(seed = 0)
        void mocksLibraries() {
            var description = mock(Description.class);
            when(description.value()).thenReturn("tea");
            var list = spy(new ArrayList<>(List.of(description.value())));
            when(list.size()).thenReturn(7);

            System.out.println("observed " + List.of(description.getClass(), mock(Callable.class).getClass(),
                    mock(Condition.class), list.size(), list.getFirst()));
        }

        @Simulation(seed = 0)
        void leavesMocksOpen() {
            mockStatic(UUID.class).when(UUID::randomUUID).thenReturn(new UUID(1, 2));
            var _ = mockConstruction(Stock.class, (stock, _) -> when(stock.size()).thenReturn(5));

            System.out.println("observed " + List.of(UUID.randomUUID(), new Stock().size()));
        }

        @Simulation(seed = 0)
        void usesTheMockedClasses() {
            System.out.println("observed " + List.of(UUID.randomUUID(), new Stock().size(),
                    new ArrayList<>(List.of(1)).size(), new Condition<>(_ -> true, "any").matches(1)));
        }

        @Simulation(seed = 0)
        void addsATransformer() {
            assertThat(mock(Stock.class).size()).isZero();
            ByteBuddyAgent.getInstrumentation().addTransformer(new ClassFileTransformer() {
            });
        }
    }
}
