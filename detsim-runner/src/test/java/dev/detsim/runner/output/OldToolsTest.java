package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class OldToolsTest {
    private static final int FEATURE = Runtime.version().feature();

    private static Optional<String> line(String message) {
        return OldTools.of(Optional.of(new IllegalStateException("a test", new IllegalArgumentException(message))));
    }

    @Test
    void libraryThatCannotReadTheClassesOfThisJdkIsNamed() {
        assertThat(line("Unsupported class file major version " + (FEATURE + 44))).isPresent();
        assertThat(line(
                "Mockito cannot mock this class\n\nJava %d (%d) is not supported by the current version of Byte Buddy"
                        .formatted(FEATURE, FEATURE + 44)))
                .isPresent();
    }

    @Test
    void otherFailuresAreNot() {
        assertThat(line("expected: <69> but was: <68>")).isEmpty();
        assertThat(OldTools.of(Optional.empty())).isEmpty();
    }
}
