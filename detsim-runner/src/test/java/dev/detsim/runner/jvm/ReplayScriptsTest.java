package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Named;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes.Name;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a report leaves to run its seed again without the build. */
class ReplayScriptsTest {
    private static final Named TEST = Named.of(Named.class, "it's a test $x");

    @TempDir
    Path folder;

    /** The tests of this module lie in its folder {@code target}. */
    @Test
    void scriptNamesNoSecretsOfTheEnvironment() throws IOException {
        var environment = Map.of("TOKEN", "hush", "DETSIM_AGENT_POINTS", "off", "DETSIM_SEEDS", "9", "LANG", "it's");
        var script = new ReplayScripts(ReplayScriptsTest.class, system(), environment)
                .leave(TEST, 7, List.of("detsim.seed=7"))
                .orElseThrow();
        assertThat(script).hasFileName("dev.detsim.runner.Named.it_s_a_test_.x_c2f755bc457a-7")
                .hasParentRaw(Path.of("target/detsim")
                        .toAbsolutePath());
        assertThat(script).content().startsWith("#!/bin/sh\n").contains("\nexport DETSIM_AGENT_POINTS='off'\n",
                "\nexport LANG='it'\\''s'\n").doesNotContain("hush", "DETSIM_SEEDS");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(script))).isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(Path.of(script + ".options"))))
                .isEqualTo("rw-------");
    }

    @Test
    void secretPropertiesAreNamedButNotStored() {
        var divided = ReplayOptions.of(List.of("-Ddb.password=test", "-Durl=amqp://me:x@host", "-Dtoken.count=3",
                "-Dauth.url=https://login-1/token", "-DargLine=-Ddb.password=test", "-javaagent:a.jar=apiKey=x",
                "-Ddetsim.command=mvn -Dpin=1234 test", "-cp", "classes"));
        assertThat(divided.stored()).containsExactly("-Dtoken.count=3", "-Dauth.url=https://login-1/token",
                "-Ddetsim.command=mvn -Dpin=*** test", "-cp", "classes");
        assertThat(divided.omitted()).containsExactly("-Ddb.password=", "-Durl=", "-javaagent:a.jar=");
    }

    @Test
    void aViewWithASuffixLeavesTheFirstScriptAlone() {
        var scripts = new ReplayScripts(ReplayScriptsTest.class, system(), Map.of());
        var first = scripts.leave(TEST, 8, List.of("run=first")).orElseThrow();
        assertThat(scripts.withSuffix("-2").withSuffix("-replay").leave(TEST, 8, List.of("run=second")))
                .hasValue(Path.of(first + "-2-replay"));
        assertThat(Path.of(first + ".options")).content().contains("run=first");
        assertThat(Path.of(first + "-2-replay.options")).content().contains("run=second");
    }

    /** Those of the sweep would contradict the seed. */
    @Test
    void knobsOfTheSweepAreReplaced() {
        var system = system();
        Map.of("detsim.seeds", "1000", "DETSIM-base", "3", "detsim.memory", "lib.", "set.later", "a\nb", "given", "1")
                .forEach(system::setProperty);
        var jvm = new ThisJvm(Path.of("java"), List.of("-Ddetsim.forks=2", "-Dgiven=1", "-agentlib:jdwp=x", "-Xint"),
                List.of("/a b/classes"), system, getClass().getClassLoader());
        assertThat(JvmCommand.replay(jvm, List.of("detsim.seed=7"))).containsExactly("-Dgiven=1",
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m", "-Ddetsim.memory=lib.",
                "-Dset.later=a\nb",
                "-Ddetsim.seed=7", "-cp", "/a b/classes");
    }

    /** With ZGC some hashes of the JDK's own objects are others. */
    @Test
    void aCollectorThatWasChosenStays() {
        var jvm = new ThisJvm(Path.of("java"), List.of("-XX:+UseZGC"), List.of("x"), new Properties(),
                getClass().getClassLoader());
        assertThat(JvmCommand.replay(jvm, List.of())).startsWith("-XX:+UseZGC").doesNotContain("-XX:+UseSerialGC");
    }

    /** Surefire's is deleted when its JVM ends. */
    @Test
    void aJarThatOnlyNamesOthersIsReplacedByThem() throws Exception {
        var jar = Files.createDirectories(folder.resolve("a b")).resolve("booter.jar");
        var manifest = new Manifest();
        manifest.getMainAttributes().put(Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Name.CLASS_PATH, "../test-classes/ " + folder.resolve("x y.jar").toUri());
        try (OutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.flush();
        }
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            var jvm = new ThisJvm(Path.of("java"), List.of(), Loaders.classPath(loader).toList(), new Properties(),
                    loader);
            assertThat(jvm.lastingClassPath()).doesNotContain(jar.toString())
                    .contains(folder.resolve("test-classes").toString(), folder.resolve("x y.jar").toString());
        }
    }

    @Test
    void orderIsReadAsItWasWritten() {
        var tests = Map.of("a.B$C", List.of("one", "two words", "prüft\ud83d\ude00%u0041"), "a.D", List.<String>of());
        for (var isOrdinary : List.of(true, false)) {
            var order = new ReplayOrder(isOrdinary, tests, AssertionStatus.parse("on,-a..."),
                    AssertionStatus.parse("off"), "/x=y:/z", List.of("a.B"), List.of("author=Müller"));
            var words = order.arguments(ReplayScriptsTest.class);
            assertThat(words).startsWith(ReplayScriptsTest.class.getName())
                    .allMatch(word -> word.matches("\\p{ASCII}*"));
            assertThat(ReplayOrder.parse(words.subList(1, words.size()).toArray(String[]::new))).isEqualTo(order);
        }
    }

    /** Of tests that come in a jar. */
    @Test
    void scriptLiesInTheProjectThatRunsTheTest() {
        var test = new Named(Test.class, Optional.empty());
        assertThat(new ReplayScripts(ReplayScriptsTest.class, system(), Map.of()).leave(test, 7, List.of()))
                .contains(Path.of("target/detsim/org.junit.jupiter.api.Test-7").toAbsolutePath());
    }

    private static Properties system() {
        var system = new Properties();
        system.setProperty("java.home", System.getProperty("java.home"));
        return system;
    }
}
