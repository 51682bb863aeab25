package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The list of files that are exempt from the linter names each file by its full path, and never grows. */
class LintListTest {
    /** The exact number of exempt files. Lower it when you delete one, and never raise it. */
    private static final int LENGTH = 1566;
    private static final List<String> OLDER = Repository.text("build/older-than-lint.txt").lines().toList();

    @Test
    void eachFileIsStillThere() {
        var files = Repository.sources().stream()
                .map(file -> Repository.ROOT.relativize(file).toString().replace(File.separatorChar, '/'))
                .collect(Collectors.toSet());
        assertThat(OLDER).isSorted().doesNotHaveDuplicates();
        assertThat(OLDER.stream().filter(file -> !files.contains(file))).isEmpty();
    }

    @Test
    void noneIsAdded() {
        assertThat(OLDER.size()).as("files in build/older-than-lint.txt").isEqualTo(LENGTH);
    }
}
