package dev.detsim.runner.common.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RelayJvmTest {
    private static final String SERVICES = "META-INF/services/org.junit.platform.";

    @ParameterizedTest
    @CsvSource({"-Xmx1g, true", "-javaagent:/a/mockito-core-5.jar, true", "-javaagent:/a/other.jar, false",
        "-javaagent:/a/jacocoagent.jar, true", "-javaagent:/a/jacocoagent.jar=append=false, false",
        "-agentlib:jdwp=server=y, false", "--module-path, false", "@options.txt, false"})
    void anArgumentThatMayRuleOutADaemonKeepsTheAgent(String argument, boolean suffices) {
        var none = new OptionValues(List.of());

        assertThat(RelayJvm.suffices(List.of(argument), Map.of(), none, List.of())).isEqualTo(suffices);
        assertThat(RelayJvm.suffices(List.of(), Map.of("JAVA_TOOL_OPTIONS", "-ea '" + argument + "'"), none, List.of()))
                .isEqualTo(suffices);
    }

    @ParameterizedTest
    @CsvSource({"CI, true, false", "CI, false, true", "DETSIM_DAEMON, off, false", "DETSIM_DAEMON, stop, false"})
    void aBuildWithoutDaemonsKeepsTheAgent(String variable, String value, boolean suffices) {
        var environment = Map.of(variable, value);

        assertThat(RelayJvm.suffices(List.of(), environment, new OptionValues(List.of(environment)), List.of()))
                .isEqualTo(suffices);
    }

    @ParameterizedTest
    @CsvSource({"shop/ShopTest.class, Ldev/detsim/Sim;, true", "shop/ShopTest.class, Ldev/detsim/Simulator;, false",
        "shop/ShopTest.class, dev.detsim.Simulator, false", "shop/Base.class, dev/detsim/runner/SeedSweep, false",
        "README.md, dev.detsim.Simulator, true",
        SERVICES + "engine.TestEngine, org.junit.jupiter.engine.JupiterTestEngine, true",
        SERVICES + "engine.TestEngine, io.cucumber.junit.platform.engine.CucumberTestEngine, false",
        SERVICES + "launcher.LauncherSessionListener, io.quarkus.test.junit.launcher.CustomLauncherInterceptor, false",
        SERVICES + "launcher.TestExecutionListener, shop.Listener, true"})
    void codeThatMayHaveToBeSimulatedInTheTestJvmKeepsTheAgent(String name, String content, boolean suffices,
            @TempDir Path root) throws IOException {
        Path core = jar(root.resolve("detsim-core.jar"), "dev/detsim/Simulator.class", "dev/detsim/Simulator");
        Path classes = root.resolve("classes");
        Files.createDirectories(requireNonNull(classes.resolve(name).getParent()));
        Files.writeString(classes.resolve(name), "# A comment\n\n" + content);

        assertThat(suffices(core, classes, root.resolve("missing"))).isEqualTo(suffices);
        assertThat(suffices(core, jar(root.resolve("library.jar"), name, content))).isEqualTo(suffices);
    }

    @Test
    void aModuleOrAnUnreadableJarKeepsTheAgent(@TempDir Path root) throws IOException {
        assertThat(suffices(root)).isTrue();
        assertThat(suffices(Files.writeString(root.resolve("broken.jar"), "no jar"))).isFalse();
        Files.writeString(root.resolve("module-info.class"), "");
        assertThat(suffices(root)).isFalse();
    }

    private static boolean suffices(Path... classPath) {
        return RelayJvm.suffices(List.of(), Map.of(), new OptionValues(List.of()), List.of(classPath));
    }

    private static Path jar(Path file, String name, String content) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content.getBytes(UTF_8));
        }
        return file;
    }
}
