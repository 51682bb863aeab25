package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FingerprintTest {
    private final Fingerprint now = new Fingerprint("0.1.0", "25.0.3+9-LTS", "on", "on", "on", "0a1b2c3d4e5f");

    @Test
    void isOneWord() {
        assertThat(now).hasToString("detsim:0.1.0/jdk:25.0.3+9-LTS/cds:on/points:on/asserts:on/classes:0a1b2c3d4e5f");
    }

    @Test
    void sameFingerprintDoesNotDiffer() {
        assertThat(now.differenceFrom(now.toString())).isEmpty();
    }

    @Test
    void saysWhatDiffers() {
        assertThat(now.differenceFrom("detsim:0.1.0/jdk:25.0.2+10/cds:on/points:on/asserts:on/classes:ffff")).contains(
                "the replay may diverge, because the environment differs from the report: jdk:25.0.2+10 in the report, jdk:25.0.3+9-LTS now; "
                        + "classes:ffff in the report, classes:0a1b2c3d4e5f now");
    }

    /** People keep them, and take another release. */
    @Test
    void onlyWhatBothHaveIsCompared() {
        assertThat(now.differenceFrom("detsim:0.1.0/jdk:25.0.3+9-LTS/cds:on/points:on/classes:0a1b2c3d4e5f")).isEmpty();
        assertThat(now.differenceFrom("detsim:0.1.0/weather:fine/asserts:off/jdk:25.0.3+9-LTS"))
                .contains(
                        "the replay may diverge, because the environment differs from the report: asserts:off in the report, asserts:on now");
    }

    @Test
    void somethingElseIsNoFingerprint() {
        assertThat(now.differenceFrom("abc"))
                .contains("detsim.fingerprint is [abc]: expected the environment fingerprint from a failure report, "
                        + "for example detsim:0.1.0/jdk:25.0.3+9-LTS/cds:on/points:on/asserts:on/classes:0a1b2c3d4e5f");
    }

    @Test
    void isTakenOfThisJvm() {
        var system = new Properties();
        system.putAll(System.getProperties());
        var taken = Fingerprints.of(FingerprintTest.class, system);
        assertThat(taken).isEqualTo(Fingerprints.of(FingerprintTest.class, system));
        assertThat(taken.jdk()).isEqualTo(System.getProperty("java.vm.version"));
        assertThat(taken.classes()).matches("[0-9a-f]{12}");
    }

    @Test
    void aClassPathMayBeWrittenInSeveralWays(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("A.class"), "one");
        var plain = new Properties();
        plain.setProperty("java.class.path", folder.toString());
        var dotted = new Properties();
        dotted.setProperty("java.class.path", folder + "/." + File.pathSeparator + folder);
        assertThat(Fingerprints.of(FingerprintTest.class, dotted))
                .isEqualTo(Fingerprints.of(FingerprintTest.class, plain));
    }

    @Test
    void digestFollowsNamesAndContentsOfClassFilesOnly(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("A.class"), "one");
        var before = ClassDigest.of(Stream.of(folder));
        Files.writeString(folder.resolve("notes.txt"), "changes");
        assertThat(ClassDigest.of(Stream.of(folder))).isEqualTo(before);
        Files.writeString(folder.resolve("A.class"), "two");
        assertThat(ClassDigest.of(Stream.of(folder))).isNotEqualTo(before);
    }
}
