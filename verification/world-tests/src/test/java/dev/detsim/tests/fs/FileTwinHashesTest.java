package dev.detsim.tests.fs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Machines with Windows have no file system of Linux: there nodes have one that makes the same calls. */
class FileTwinHashesTest {
    /** All that take their paths from the directory that they are given: the others need the default file system. */
    private static final int LEAST = 40;

    @Tag("slow")
    @Test
    void theFileSystemForOtherMachinesMakesTheSameRuns() throws Exception {
        List<String> options =
                Stream.concat(AnotherJvm.agent(), Stream.of("-D" + FileTwinHashes.SUBSTITUTE + "=true")).toList();
        List<String> there = AnotherJvm.run(options, FileTwinHashes.class, List.of("1")).succeeded();
        assertThat(there).filteredOn(line -> !line.contains(" failed by ")).hasSizeGreaterThan(LEAST)
                .isSubsetOf(FileTwinHashes.hashes(1, path -> path));
        assertThat(there).filteredOn(line -> line.contains(" failed by ")).allMatch(
                line -> line.contains("default file system") || line.contains("ProviderMismatchException")
                        || line.startsWith("temporaryFilesAreNew") || line.startsWith("directoriesAreNoFiles"));
    }
}
