import dev.detsim.api.Detsim;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OwnCheck {
    @Test
    void showsItsSettings() throws Exception {
        Detsim.escape("show", () -> Files.writeString(Path.of(System.getProperty("size") + ".txt"),
                System.getProperty("color") + " " + System.getenv("TASK") + " "
                        + ManagementFactory.getRuntimeMXBean().getInputArguments()));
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
