package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.Golden;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.io.File;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** How a JVM is started that is like this one. */
class JvmCommandTest {
    private static final String PATH = String.join(File.pathSeparator, "/a b/classes", "/lib/x.jar");

    private static ThisJvm jvm(Properties properties, String... given) {
        return new ThisJvm(Path.of("java"), List.of(given), List.of("/a b/classes", "/lib/x.jar"), properties,
                JvmCommandTest.class.getClassLoader());
    }

    private static List<String> arguments(Conditions conditions, String... given) {
        return JvmCommand.arguments(jvm(new Properties(), given), conditions, JvmCommandTest.class, "/tmp/line");
    }

    @Test
    void argumentsAreKeptInOrder() {
        assertThat(arguments(Conditions.SAME, "-Xmx1g", "-javaagent:/x/detsim-agent.jar=cache=/c", "-Da=b c", "-ea"))
                .filteredOn(argument -> !argument.matches("-XX:(\\+Use|Metaspace).*")).containsExactly("-Xmx1g",
                        "-javaagent:/x/detsim-agent.jar=cache=/c", "-Da=b c", "-ea",
                        "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-cp", PATH,
                        JvmCommandTest.class.getName(),
                        "/tmp/line");
    }

    @Test
    void whatOnlyOneJvmCanHaveIsLeftOut() {
        assertThat(arguments(Conditions.SAME, "-agentlib:jdwp=transport=dt_socket,server=n,address=1",
                "-javaagent:/idea/lib/idea_rt.jar=1", "-Dcom.sun.management.jmxremote.port=9", "-Xlog:gc*:file=gc.log",
                "+UseSerialGC", "-XX:AOTCacheOutput=app.aot",
                "-Xlog:gc:gc.log:time", "-Xlog:gc", "-Xlog:gc:stdout:time", "-Xmx1g"))
                .filteredOn(argument -> !argument.matches("-XX:(\\+Use|Metaspace).*"))
                .startsWith("-Xlog:gc", "-Xlog:gc:stdout:time", "-Xmx1g", "-Dstdout.encoding=UTF-8");
    }

    @Test
    void aCollectorIsChosenOnlyIfNoneIsGiven() {
        assertThat(arguments(Conditions.SAME)).filteredOn(argument -> argument.endsWith("GC")).singleElement()
                .isIn("-XX:+UseSerialGC", "-XX:+UseParallelGC");
        assertThat(arguments(Conditions.SAME, "-XX:+UseZGC")).filteredOn(argument -> argument.endsWith("GC"))
                .hasSize(1);
    }

    @Test
    void otherConditionsReplaceWhatContradictsThem() {
        assertThat(arguments(Conditions.others().getFirst(), "-XX:+UseG1GC", "-Xmx1g", "-Xint"))
                .startsWith("-Xmx1g", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        assertThat(arguments(Conditions.SAME, "-XX:+UseG1GC", "-Xint")).startsWith("-XX:+UseG1GC", "-Xint");
    }

    @Test
    void argumentFileTakesAnything() {
        assertThat(JvmArguments.file(List.of("-Da=b c", "C:\\x\\\"y\"", "#z")))
                .isEqualTo("\"-Da=b c\"\n\"C:\\\\x\\\\\\\"y\\\"\"\n\"#z\"\n");
    }

    /** The names do not tell who has set one: {@code jdk.httpclient.keepalive.timeout} is a user's. */
    @Test
    void propertiesAreHandedOnButForThoseThatDescribeTheStart() {
        var properties = new Properties();
        List.of("java.vm.info", "sun.java.command", "stdout.encoding", "java.class.path", "basedir",
                "jdk.httpclient.keepalive.timeout").forEach(name -> properties.setProperty(name, "v"));
        assertThat(JvmCommand.settings(jvm(properties), Conditions.SAME).properties())
                .containsOnlyKeys("java.class.path", "basedir", "jdk.httpclient.keepalive.timeout");
    }

    /** As Surefire and the console launcher may do. */
    @Test
    void classPathIsWhereTheLoadersLook() throws Exception {
        var here = JvmCommandTest.class.getProtectionDomain().getCodeSource().getLocation();
        var system = new Properties();
        system.putAll(Map.of("java.home", "/jdk", "java.class.path", "/what/a/tool/says"));
        try (var loader = new URLClassLoader(new URL[] {URI.create("file:/a%20b/x.jar").toURL(), here},
                ClassLoader.getPlatformClassLoader())) {
            var test = loader.loadClass(Golden.class.getName());
            assertThat(test.getClassLoader()).isSameAs(loader);
            assertThat(ThisJvm.of(test, system).classPath()).startsWith("/a b/x.jar", Path.of(here.toURI()).toString())
                    .containsAll(Loaders.classPath(ClassLoader.getSystemClassLoader()).toList())
                    .doesNotContain("/what/a/tool/says").doesNotHaveDuplicates();
        }
    }
}
