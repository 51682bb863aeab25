package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.maven.model.PluginExecution;
import org.apache.maven.project.MavenProject;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestSourcesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            SUREFIRE, src/test/java/shop/StockTest.java, '',             1
            SUREFIRE, src/test/kotlin/StockTest.kt,      '',             1
            SUREFIRE, src/main/java/shop/Stock.java,     '',             0
            SUREFIRE, src/test/java/shop/Fixtures.java,  '',             0
            SUREFIRE, src/test/java/shop/StockTest.java, skipTests=true, 0
            SUREFIRE, src/test/java/shop/StockTest.java, test=Other,     0
            SUREFIRE, src/test/java/shop/Other.java,     test=Other#one, 1
            SUREFIRE, src/test/java/shop/Other.java,     surefire.suiteXmlFiles=all.xml, 1
            SUREFIRE, src/test/java/shop/Other.java,     'surefire.includes=Some*,Other*', 1
            SUREFIRE, src/test/java/shop/StockTest.java, surefire.includes=Other*, 0
            SUREFIRE, src/test/java/shop/StockTest.java, surefire.excludes=Stock*, 0
            SUREFIRE, src/test/java/shop/Other.java,     surefire.includesFile=tests.txt, 1
            FAILSAFE, src/test/java/shop/Other.java,     failsafe.includes=Other*, 1
            FAILSAFE, src/test/java/shop/Other.java,     surefire.includes=Other*, 0
            FAILSAFE, src/test/java/shop/StockTest.java, '',             0
            FAILSAFE, src/test/java/shop/StockIT.java,   '',             1
            """)
    void onlyAnExecutionWithTestsSharesTheBudget(Runner runner, String file, String property, int executions,
            @TempDir Path directory) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.createFile(directory.resolve(file));
        var execution = new PluginExecution();
        execution.addGoal(runner.goal());
        var plugin = OtherPlugins.plugin(runner.toString(), "3.6.1");
        plugin.addExecution(execution);
        var module = new MavenProject();
        module.setFile(directory.resolve("pom.xml").toFile());
        module.getBuild().addPlugin(plugin);
        var given = new Properties();
        given.load(new StringReader(property));

        assertThat(new TestSources(runner, module, given).executionsWithTests()).hasSize(executions);
    }
}
