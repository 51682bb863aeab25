package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectJvmTest {
    @Property(seed = "1", tries = 100)
    void anyPathSurvivesTheFile(@ForAll @CharRange(from = ' ', to = '\u04ff') String path) throws IOException {
        var saved = new ProjectJvm(path, 8, List.of("ASM 9.7 to 9.8", "a" + path), List.of(),
                Map.of(path + "new", path, path + "added", ""));
        Path file = Files.createTempFile("project", ".properties");
        try {
            saved.save(file);
            assertThat(ProjectJvm.load(file)).isEqualTo(saved);
        } finally {
            Files.delete(file);
        }
    }

    @Test
    void anotherFileIsRefused(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("other.properties"), "jdk=new");
        assertThatIOException().isThrownBy(() -> ProjectJvm.load(file)).withMessageContaining("[" + file + "]");
    }

    @Test
    void theJdkIsAnUpgradeOnlyIfItDiffers() {
        var project = new ProjectJvm("java", 17, List.of("ASM 9.7 to 9.8"), List.of("-Da=b"), Map.of());
        assertThat(project.upgrades(25)).containsExactly("JDK 17 to 25", "ASM 9.7 to 9.8", "removed -Da=b");
        assertThat(project.upgrades(17)).containsExactly("ASM 9.7 to 9.8", "removed -Da=b");
    }
}
