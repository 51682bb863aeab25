package dev.detsim.junit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What ordinary tests find of the JVM that was started for them. */
class OuterSettingsTest {
    @Test
    void localeZoneAndUserCountWhereSomebodyHasGivenThem() {
        var settings = OuterSettings.of(List.of("-Xmx1g", "-Duser.timezone=Asia/Tokyo", "-Duser.language=de",
                "-Duser.language=tr", "-Dshop=open", "-Duser.variant"), Map.of());
        assertThat(settings.properties())
                .isEqualTo(Map.of("user.timezone", "Asia/Tokyo", "user.language", "tr"));
    }

    @Test
    void variablesCountUnlessEachStartOrMachineHasOthers() {
        var settings = OuterSettings.of(List.of(), Map.of("SHOP", "open", "HOME", "/root", "_", "/usr/bin/mvn",
                "JAVA_MAIN_CLASS_4711", "a.Launcher", "DETSIM_SEEDS", "5", "=C:", "C:\\shop", "SHLVL", "2", "_X", "1",
                "JAVA_TOOL_OPTIONS", "-Xmx1g"));
        assertThat(settings.variables()).isEqualTo(Map.of("SHOP", "open", "_X", "1"));
    }
}
