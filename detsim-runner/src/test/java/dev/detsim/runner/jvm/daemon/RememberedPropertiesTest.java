package dev.detsim.runner.jvm.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RememberedPropertiesTest {
    @ParameterizedTest
    @CsvSource({"setProperty tls old, setProperty tls newer, true, true", "setProperty, setProperty tls, true, true",
        "setProperty tls, none, true, true", "setProperty tls, setProperty tls, false, true",
        "SetSystemProperty tls, SetSystemProperty tls on, true, true", "setProperty tls, setProperty tls, true, false",
        "getProperty tls, getProperty tls edited, false, false",
        "setProperty tls.x, setProperty tls.x y, false, false"})
    void onlyASetterOfARememberedPropertyLimitsTheDaemon(String before, String after, boolean hasSameTests,
            boolean isOutdated, @TempDir Path root) throws IOException {
        var properties = new RememberedProperties(() -> true);
        properties.read("tls");
        properties.endBuild(write(root, before), Long.MAX_VALUE);

        assertThat(properties.change(write(root, after), hasSameTests).isPresent()).isEqualTo(isOutdated);
    }

    /** Writes words as the constant pool of a class file has them. */
    private static Map<Path, ProjectClassFile> write(Path root, String words) throws IOException {
        var file = root.resolve("Any.class");
        try (var out = new DataOutputStream(Files.newOutputStream(file))) {
            for (String word : words.split(" ", -1)) {
                out.writeByte(1);
                out.writeUTF(word);
            }
        }
        return Map.of(file, new ProjectClassFile(file, words, () -> Files.newInputStream(file)));
    }
}
