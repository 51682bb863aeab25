package dev.detsim.tests.environment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.bugs.Hunt;
import java.time.ZoneId;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Programs that rely on the locale or the time zone of their author's machine fail under some seeds. */
class RegionTest {
    private static final int SEEDS = 200;

    private static void finds(String name, SimBody wrong, SimBody right) {
        assertThat(new Hunt(name, wrong).failing(SEEDS)).hasSizeBetween(1, 25);
        assertThat(new Hunt(name, right).failing(SEEDS)).isEmpty();
    }

    @Test
    void keysDependOnTheLanguage() {
        finds("TITLE", _ -> assertThat("TITLE".toLowerCase(Locale.getDefault())).isEqualTo("title"),
                _ -> assertThat("TITLE".toLowerCase(Locale.ROOT)).isEqualTo("title"));
    }

    @Test
    void numbersDependOnTheCountry() {
        finds("1.5", _ -> assertThat(Double.parseDouble("%.1f".formatted(1.5))).isEqualTo(1.5),
                _ -> assertThat(Double.parseDouble(String.format(Locale.ROOT, "%.1f", 1.5))).isEqualTo(1.5));
    }

    @Test
    void variableDecidesTheTimeZone() {
        Simulator.seed(1).run(sim -> {
            var node = sim.node("n").variable("TZ", "Asia/Tokyo").main(() -> Thread.sleep(1_000)).start();
            assertThat(node.call(() -> ZoneId.systemDefault().getId())).isEqualTo("Asia/Tokyo");
        });
    }
}
