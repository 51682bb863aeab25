package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.session.TimeBudget;
import java.time.Duration;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class HuntShareTest {
    private static final Duration TEN = Duration.ofMinutes(10);

    @Test
    void aJvmThatIsNotToldOfOthersHasTheWholeTime() {
        assertThat(TimeBudget.partOfBuild(TEN, new Properties())).isEqualTo(TEN);
    }

    @Test
    void modulesShareWhatIsLeft() {
        var system = new Properties();
        system.setProperty("dev.detsim.hunt.spent", "60000");
        system.setProperty("dev.detsim.hunt.left", "3");
        assertThat(TimeBudget.partOfBuild(TEN, system)).isEqualTo(Duration.ofMinutes(3));
    }

    @Test
    void aModuleKeepsItsPartIfEarlierOnesOverrun() {
        var system = new Properties();
        system.setProperty("dev.detsim.hunt.spent", "590000");
        system.setProperty("dev.detsim.hunt.left", "1");
        system.setProperty("dev.detsim.hunt.jvms", "2");
        assertThat(TimeBudget.partOfBuild(TEN, system)).isEqualTo(Duration.ofMinutes(5));
    }
}
