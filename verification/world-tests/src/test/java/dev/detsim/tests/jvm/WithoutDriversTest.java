package dev.detsim.tests.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With detsim-core alone, the machine's files can be read; all else says which module it needs. */
@Tag("slow")
class WithoutDriversTest {
    private static final String CLASS_PATH = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(entry -> Stream.of("detsim-fs", "detsim-net", "detsim-natives").noneMatch(entry::contains))
            .collect(Collectors.joining(File.pathSeparator));

    @Test
    void theMissingModuleIsNamed(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "text");
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-cp", CLASS_PATH)).toList();
        List<String> lines =
                AnotherJvm.run(options, WithoutDrivers.class, List.of(file.toString())).succeeded();
        assertThat(lines).first().isEqualTo("read: passed");
        assertThat(lines).filteredOn(line -> line.startsWith("write")).hasSize(5)
                .allSatisfy(line -> assertThat(line).contains("EscapeError", "add dev.detsim:detsim-fs"));
        assertThat(lines).filteredOn(line -> line.startsWith("connect") || line.startsWith("look up")).hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("EscapeError", "add dev.detsim:detsim-net"));
        assertThat(lines).filteredOn(line -> line.startsWith("native store")).singleElement().asString()
                .contains("EscapeError", "librocksdbjni", "dev.detsim:detsim-natives");
        assertThat(lines).last().isEqualTo("left: true false");
    }
}
