package dev.detsim.core.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnTextsTest {
    @AfterEach
    void forget() {
        Secrets.forget();
    }

    @Test
    void aComposedLineStaysWholeAndTheValueBesideItIsMasked() {
        Secrets.learn("DB_PASSWORD", "inventory");
        String command = Secrets.composed("mvn -pl inventory -Dtest=Login#wrongPassword \"-Ddetsim.seed=3\"");
        Secrets.composed("inventory");
        assertThat(Secrets.mask("inventory: " + command + " inventory")).isEqualTo("***: " + command + " ***");
    }

    @Test
    void aPathStaysWholeOnlyIfItExists(@TempDir Path home) throws IOException {
        Secrets.learn("DB_PASSWORD", "inventory");
        Secrets.learn("DB_SECRET", "test-classes");
        Path project = Files.createDirectories(home.resolve("my shop").resolve("old inventory 2"));
        for (String shown : List.of("see " + project + ".", "[" + project.resolve("new.txt") + "]",
                "-javaagent:" + project, "file://" + project, "in target/test-classes/dev now")) {
            assertThat(Secrets.mask(shown + " inventory")).isEqualTo(shown + " ***");
        }
        for (String value : List.of(home + "/inventory", project + "/inventory", "GET /inventory/1", "ann/inventory",
                project + "?user=inventory")) {
            assertThat(Secrets.mask(value)).containsOnlyOnce("***").doesNotEndWith("inventory");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tok_9f8a7b6c5d4e3f2a1b0c", "s3cr3tPw", "qwHtYbxZpLmn", "xkcdqwrtzplmnbvcxzasdf",
        "4815162342901234",
        "correct-horse-battery-staple", "0b9e7c52-6a3f-4d1e-9c8b-2f4a5d6e7f80"})
    void aFileThatIsNamedAfterASecretDoesNotShowIt(String secret, @TempDir Path home) throws IOException {
        Secrets.learn("API_SECRET", secret);
        Path relative = Files.createTempDirectory(Path.of("target"), "paths");
        for (Path directory : List.of(home, relative)) {
            for (String name : List.of(secret, "session-" + secret + ".json")) {
                Path file = Files.createFile(directory.resolve(name));
                String masked = Secrets.mask("cannot parse " + file);
                Files.delete(file);
                assertThat(masked).isEqualTo("cannot parse " + file.toString().replace(secret, "***"));
            }
        }
        Files.delete(relative);
    }

    @Test
    void anOddNameStaysWholeInAPathIfACommandShowsItAnyway(@TempDir Path home) throws IOException {
        Secrets.learn("DB_PASSWORD", "log4j2-k8s");
        String path = Files.createDirectory(home.resolve("log4j2-k8s")).toString();
        Secrets.composed("mvn -pl log4j2-k8s test");
        assertThat(Secrets.mask(path + " log4j2-k8s")).isEqualTo(path + " ***");
    }

    @Test
    void theWorkingDirectoryStaysWholeWhateverItsName() {
        Path module = Path.of("").toAbsolutePath();
        String secret = module.resolve("..").normalize().getFileName() + File.separator + module.getFileName();
        Secrets.learnValues(List.of(secret));
        assertThat(Secrets.mask(module + " " + secret)).isEqualTo(module + " ***");
    }
}
