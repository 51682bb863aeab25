package dev.detsim.core.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
}
