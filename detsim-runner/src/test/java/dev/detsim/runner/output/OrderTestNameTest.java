package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A generated test replaces an older one for the same simulation, and no other. */
class OrderTestNameTest {
    @Test
    void anotherPackageOrCaseGetsAnotherName(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("DatePaysOrderTest.java"),
                "    void pays() throws Exception {\n java.util.Date test = new java.util.Date();");
        assertThat(OrderTest.className(java.util.Date.class, "pays", folder)).isEqualTo("DatePaysOrderTest");
        assertThat(OrderTest.className(java.sql.Date.class, "pays", folder)).matches("DatePays_[0-9a-f]{12}OrderTest");
        assertThat(OrderTest.className(java.util.Date.class, "paYs", folder)).matches("DatePaYs_[0-9a-f]{12}OrderTest");
    }
}
