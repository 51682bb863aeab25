import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OwnCheck {
    @Test
    void showsItsSettings() {
        var options = dev.detsim.Detsim.escape("show", () -> ManagementFactory.getRuntimeMXBean().getInputArguments());
        System.out.println("settings: " + System.getProperty("color") + " " + System.getProperty("size") + " "
                + System.getenv("TASK") + " "
                + options.stream().filter(option -> option.matches("-Xmx.*|.*java.(net|text)=.*")).toList());
    }

    @Test
    @Tag("nightly")
    void atNight() {
    }

    @Test
    @Tag("real")
    void withoutSimulation() {
    }
}

class ManualCheck {
    @Test
    void passes() {
    }
}

class SlowCheck {
    @Test
    void passes() {
    }
}
