package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class VisiblePropertiesTest {
    private static final Fingerprint BASE = new Fingerprint("0.1.0", "25", "on", "on", "on", "0a1b2c3d4e5f");

    private static Fingerprint of(Map<String, String> values) {
        var system = new Properties();
        system.putAll(values);
        return BASE.with(VisibleProperties.of(system, false));
    }

    @Test
    void namesWhatDiffersAndPrintsNoValue() {
        var earlier = of(Map.of("same", "alpha", "gone", "bravo", "db.password", "charlie"));
        var now = of(Map.of("same", "alpha", "added", "delta", "db.password", "foxtrot"));

        for (String given : List.of(earlier.toString(), earlier.ofProperties().orElseThrow())) {
            assertThat(now.differenceFrom(given).orElseThrow()).endsWith(": the system property added is new;"
                    + " the system property db.password has another value; the system property gone is no longer set");
        }
        assertThat(earlier.toString()).doesNotContain("alpha", "bravo", "charlie")
                .containsPattern("db.password=\\w\\w,");
    }

    @Test
    void ignoresWhatARunCannotSee() {
        var now = of(Map.of("detsim.seed", "3", "surefire.real.class.path", "a.jar", "test", "A", "user.home", "/root",
                "user.timezone", "Asia/Tokyo", "dev.detsim.build", "7@8", "java.home", "/jdk", "file.encoding",
                "UTF-8", "net.bytebuddy.experimental", "true"));

        assertThat(now.differenceFrom(of(Map.of()).toString())).isEmpty();
        assertThat(now.ofProperties()).isEmpty();
    }

    @Test
    void anOlderFingerprintSaysNothingAboutProperties() {
        assertThat(of(Map.of("added", "1")).differenceFrom(BASE.toString())).isEmpty();
    }

    @Property(seed = "101")
    void anyNameSurvivesTheFingerprint(@ForAll String name, @ForAll String value) {
        var fingerprint = of(Map.of("x" + name, value));

        assertThat(fingerprint.differenceFrom(fingerprint.toString())).isEmpty();
        assertThat(of(Map.of()).differenceFrom(fingerprint.toString())).get().asString().endsWith(" is no longer set");
    }
}
