package dev.detsim.tests.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.junit.host.ReplayMain;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of a report is what a user has between the failure and the mended code: it runs what is compiled, wherever that lies. */
@Tag("slow")
class ReplayScriptTest {
    private static final String SOURCE =
            """
                    public class Count {
                        %s
                        void counts(%s) {
                            org.assertj.core.api.Assertions.assertThat(1).isEqualTo(%d);
                        }
                    }
                    """;
    private static final String SIMULATION = "@dev.detsim.junit.Simulation";
    private static final String ORDINARY = "@org.junit.jupiter.api.Test";

    @TempDir
    Path folder;

    @Test
    void runsWhatIsCompiledByThen() throws Exception {
        var script = scriptOf("simulation=Count#counts", SIMULATION);
        assertThat(run(script)).satisfies(again -> assertThat(again.status()).isEqualTo(1))
                .satisfies(again -> assertThat(again.output()).contains("seed 0 failed: ", "expected: 2"));
        compile(SIMULATION, "dev.detsim.Sim sim", 1);
        assertThat(run(script).status()).isZero();
        Files.delete(classes().resolve("Count.class"));
        assertThat(run(script)).satisfies(gone -> assertThat(gone.status()).isEqualTo(1))
                .satisfies(gone -> assertThat(gone.output()).contains("was not found: expected a compiled test"));
    }

    @Test
    void runsOrdinaryTestsInAWorld() throws Exception {
        var script = scriptOf("test=Count", ORDINARY);
        assertThat(run(script)).satisfies(again -> assertThat(again.status()).isEqualTo(1))
                .satisfies(again -> assertThat(again.output()).contains("seed 0 failed: ",
                        "Replay: verified in a fresh JVM"));
        compile(ORDINARY, "", 1);
        assertThat(run(script).status()).isZero();
        compile("", "", 1);
        assertThat(run(script).status()).isEqualTo(1);
    }

    /** Fails the test in a JVM whose report leaves a script. */
    private String scriptOf(String test, String annotation) throws Exception {
        compile(annotation, "", 2);
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-ea", "-Ddetsim.all=Count", "-cp",
                classes() + File.pathSeparator + System.getProperty("java.class.path"))).toList();
        var ended = AnotherJvm.run(options, ReplayMain.class, List.of("asserts=on", "platform=on", "path=", test));
        assertThat(ended.status()).isEqualTo(1);
        return Pattern.compile("Fast replay: \"(.*)\"").matcher(String.join("\n", ended.lines())).results()
                .findFirst()
                .map(found -> found.group(1)).orElseGet(() -> ended.fail().getFirst());
    }

    private Path classes() {
        return folder.resolve("it is a shop/target/test-classes");
    }

    private void compile(String annotation, String parameter, int expected) throws Exception {
        var source = folder.resolve("Count.java");
        Files.writeString(source, SOURCE.formatted(annotation, parameter, expected));
        Files.createDirectories(classes());
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                System.getProperty("java.class.path"), "-d", classes().toString(), source.toString())).isZero();
    }

    private static ProcessResult run(String script) throws Exception {
        return ProcessResult.of(new ProcessBuilder(script).directory(new File("/")));
    }
}
