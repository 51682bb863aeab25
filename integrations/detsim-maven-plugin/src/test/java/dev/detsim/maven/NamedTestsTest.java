package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A name that no module knows is told after the last one. */
class NamedTestsTest {
    @TempDir
    private Path build;

    @BeforeEach
    void compile() throws IOException {
        Files.createDirectories(build.resolve("orders/shop"));
        Files.createFile(build.resolve("orders/shop/StockTest.class"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"StockTest", "shop.StockTest", "Stock*", "StockTest#soldOut", "StockTest#sold*+left",
        "shop/StockTest", "Other,StockTest", "!OtherTest", "StockTest.java"})
    void passesWhatAModuleHas(String names) {
        assertThatCode(() -> find(names)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(strings = {"StokTest", "other.StockTest", "StokTest#soldOut", "!StockTest"})
    void refusesWhatNoModuleHas(String names) {
        assertThatThrownBy(() -> find(names)).isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("no module has a class that matches [-Dtest=" + names + "]");
    }

    @Test
    void refusesAnyNameWhereNothingIsCompiled() {
        assertThatThrownBy(() -> new NamedTests("StockTest").requireIn(List.of(build.resolve("none"))))
                .isInstanceOf(MojoFailureException.class);
    }

    private void find(String names) throws MojoFailureException, IOException {
        new NamedTests(names).requireIn(List.of(build.resolve("none"), build.resolve("orders")));
    }
}
