package dev.detsim.natives;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** What is read from the file of a library that each machine has. */
class ElfFileTest {
    private static final Path MATHEMATICS = Path.of("/lib/x86_64-linux-gnu/libm.so.6");

    @Test
    void tellsWhatItGivesAndTakes() throws IOException {
        ElfFile file = new ElfFile(Files.readAllBytes(MATHEMATICS));
        assertThat(file.exports("cos")).extracting(ElfFile.Export::name).contains("cos", "cosh");
        assertThat(file.imports()).filteredOn(each -> !each.isOwn()).extracting(ElfFile.Import::name).contains("fputs");
        assertThat(file.isCpp()).isFalse();
    }

    @Test
    void forWorldsItIsNotInitialised() throws IOException {
        ElfFile file = new ElfFile(Files.readAllBytes(MATHEMATICS));
        assertThat(file.initializers().length()).isPositive();
        assertThat(new ElfFile(file.forWorlds()).initializers().start()).isZero();
    }

    @Test
    void aLibraryForAnotherProcessorIsRefused() throws IOException {
        byte[] file = Files.readAllBytes(MATHEMATICS);
        file[18] = (byte) 183;
        assertThatThrownBy(() -> new ElfFile(file)).isInstanceOf(UnsatisfiedLinkError.class)
                .hasMessageContaining("x86-64");
    }
}
