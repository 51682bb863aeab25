package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChildMainTest {
    @Test
    void anOutOfMemoryErrorIsFoundUnderManyWrappers() {
        Throwable wrapped = Stream.<Throwable>iterate(new OutOfMemoryError(), IllegalStateException::new).skip(6)
                .findFirst().orElseThrow();

        assertThat(ChildMain.isOutOfMemory(wrapped)).isTrue();
        assertThat(ChildMain.isOutOfMemory(new IllegalStateException())).isFalse();
    }

    @Test
    void aChildWhoseParentHasDiedDeletesItsFiles(@TempDir Path temporary) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve("d"));
        Files.createFile(directory.resolve("args"));

        assertThatThrownBy(() -> ChildMain.main(new String[] {directory.resolve("line").toString()}))
                .isInstanceOf(SocketException.class);
        assertThat(directory).doesNotExist();
    }
}
