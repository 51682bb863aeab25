package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.NOT_SIMULATED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Classes that share a Spring context in the plain build share it within a seed. */
@Tag("slow")
@SharesJvms
class SharedWorldTest {
    private static final String STARTED = "the context has started";

    @TempDir
    Path home;

    static final class Shop {
        int visits;
        boolean isClosed;
    }

    @Configuration(proxyBeanMethods = false)
    static class Beans {
        @Bean
        Shop shop() {
            System.out.println(STARTED);
            return new Shop();
        }
    }

    @SpringJUnitConfig(Beans.class)
    abstract static class Sample {
        @Autowired
        Shop shop = new Shop();
    }

    static final class First extends Sample {
        @Test
        void first() {
            shop.visits++;
        }
    }

    static final class Second extends Sample {
        @Test
        void second() {
            shop.visits++;
        }
    }

    @TestPropertySource(properties = "shop=other")
    static final class OtherContext extends Sample {
        @Test
        void other() {
            assertEquals(0, shop.visits);
        }
    }

    static final class Closes extends Sample {
        @Test
        void closes() {
            shop.isClosed = true;
        }
    }

    static final class NeedsItOpen extends Sample {
        @Test
        void needsItOpen() {
            assertFalse(shop.isClosed);
        }
    }

    /** Its race needs both earlier classes and a rare schedule, so only the very run of the shared world shows it. */
    static final class RacesLate extends Sample {
        @Test
        void racesLate() throws InterruptedException {
            assertFalse(oversells() && shop.visits == 2);
        }
    }

    static final class Races extends Sample {
        @Test
        void races() throws InterruptedException {
            assertFalse(oversells());
        }
    }

    static final class HasDataRace extends Sample {
        @Test
        void hasDataRace() throws InterruptedException {
            var other = new Thread(() -> shop.visits++);
            other.start();
            shop.visits++;
            other.join();
        }
    }

    static final class StartsAProcess extends Sample {
        @Test
        void startsAProcess() throws Exception {
            assertEquals(0, new ProcessBuilder(AnotherJvm.tool("java"),
                    "--version").redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor());
        }
    }

    private static boolean oversells() throws InterruptedException {
        var seats = new AtomicInteger(1);
        Runnable book = () -> seats.addAndGet(seats.get() > 0 ? -1 : 0);
        var other = new Thread(book);
        other.start();
        book.run();
        other.join();
        return seats.get() < 0;
    }

    private Build of(Class<?>... classes) {
        return Build.of(home, Stream.of(classes).map(Class::getName).toList()).with("all=true");
    }

    @Test
    void eachContextStartsOnceInEachSeed() throws Exception {
        var result = of(First.class, OtherContext.class, Second.class, Closes.class).with("output=plain").run();

        assertThat(result.console().lines().filter(STARTED::equals)).hasSize(20);
        for (String test : List.of("first", "other", "second", "closes")) {
            assertThat(result.expect(test, PASSED).check(test, "seeds").text("runs")).isEqualTo("10");
        }
    }

    @Test
    void theLastClassAfterTheOthersRepeatsTheSharedRuns() throws Exception {
        var result = of(First.class, HasDataRace.class, Second.class).with("check=all", "seeds=3", "races=notice").run()
                .expectStatus(0);

        assertThat(result.console()).containsOnlyOnce("replayed 3 of 3 seeds").contains("no replay diverged");
        assertThat(result.section("Data races:")).singleElement().asString().contains("Shop.visits");
    }

    @Test
    void aFailureThatShowsAloneIsReproducedAlone() throws Exception {
        var result = of(First.class, Races.class, Second.class).with("seeds=40").run().expect("races", FAILED);

        assertThat(result.console()).contains("reproduce:").doesNotContain("detsim.after");
        assertThat(result.disagreements("second", PASSED)).isEmpty();
        assertThat(result.check("second", "seeds").text("runs")).isEqualTo("40");
    }

    @Test
    void aFailureThatNeedsAnotherClassNamesOnlyThatOne() throws Exception {
        var result = of(First.class, Closes.class, Second.class, NeedsItOpen.class).run().expect("needsItOpen", FAILED);

        assertThat(after(result)).isEqualTo(Closes.class.getName());
        assertThat(result.disagreements("closes", PASSED)).isEmpty();
    }

    @Test
    void aRareFailureInTheMiddleReplaysExactly() throws Exception {
        var result = of(First.class, Second.class, RacesLate.class, Closes.class).with("seeds=40").run()
                .expect("racesLate", FAILED);
        String seed = result.failures("racesLate").getFirst().text("seed");

        of(RacesLate.class).with("seed=" + seed, "after=" + after(result)).run().expect("racesLate", FAILED);
        of(RacesLate.class).with("seeds=40").run().expect("racesLate", PASSED);
    }

    @Test
    void aClassThatIsNotSimulatedLeavesTheOthers() throws Exception {
        var result = of(First.class, StartsAProcess.class, Second.class).run().expect("startsAProcess", NOT_SIMULATED);

        assertThat(result.expect("second", PASSED).check("second", "seeds").text("runs")).isEqualTo("10");
    }

    @Test
    void withoutTimeEachClassStillHasItsFirstSeed() throws Exception {
        var result = of(First.class, Second.class).with("budget=1ms").run().expect("first", PASSED);

        assertThat(result.expect("second", PASSED).section("Seeds within detsim.budget:")).hasSize(2)
                .allMatch(row -> row.endsWith("1 of 10 seeds  out of time"));
    }

    /** Returns the earlier classes in the first reproduce command. */
    private static String after(BuildResult result) {
        return result.console().lines().filter(line -> line.startsWith("reproduce:")).findFirst().orElseThrow()
                .replaceFirst(".*detsim\\.after=([\\w.$,]+).*", "$1");
    }
}
