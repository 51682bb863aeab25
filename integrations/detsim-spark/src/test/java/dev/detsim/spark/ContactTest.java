package dev.detsim.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ContactTest {
    /** Spark's default of 1 GB applies to the sum of all shards' results, and would abort a large sweep. */
    @Test
    void theSizeOfASweepsResultsIsNotLimited(@TempDir Path folder) {
        assertThat(Contact.settings(new Results(folder)).getSizeAsBytes("spark.driver.maxResultSize", "1g")).isZero();
    }
}
