package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.parity.Probes;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.StringEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.engine.JupiterTestEngine;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.launcher.Launcher;

/** Compares plain tests with simulations under each configuration parameter of JUnit. */
@Tag("slow")
class JupiterParametersTest {
    private static final String TABLE = "/junit-parameters.txt";
    private static final List<Class<?>> PROBES = List.of(Probes.Simple.class, Probes.Rich.class);

    /** The last parameter of a row is the one under test. If it has a visible effect, the plain run must show it. */
    @ParameterizedTest(name = "{1}")
    @CsvFileSource(resources = TABLE, delimiter = '|')
    void simulationsEndLikePlainTests(String effect, String settings) {
        var parameters = new LinkedHashMap<String, String>();
        Stream.of(settings.split(" +")).map(setting -> setting.split("=", 2))
                .forEach(pair -> parameters.put(pair[0], pair[1]));
        var plain = TestRun.plain(PROBES, parameters);
        var simulated = TestRun.simulated(PROBES, parameters);

        assertThat(simulated).isEqualTo(plain);
        parameters.pollLastEntry();
        assertThat(TestRun.plain(PROBES, parameters).equals(plain) ? "invisible" : "visible").isEqualTo(effect);
    }

    @Test
    void theTableHasEveryParameterThatJUnitReads() throws Exception {
        var covered =
                Files.readAllLines(Path.of("src/test/resources" + TABLE)).stream().filter(row -> row.contains("|"))
                        .map(row -> row.replaceFirst(".* ([^ =]+)=[^ ]*$", "$1")).toList();
        var read = new TreeSet<String>();
        for (var type : List.of(Test.class, ParameterizedTest.class, JupiterTestEngine.class, JUnitException.class,
                TestEngine.class,
                Launcher.class)) {
            read.addAll(parametersInJarOf(type));
        }

        assertThat(read).hasSizeGreaterThan(50);
        assertThat(covered).containsAll(read);
    }

    private static List<String> parametersInJarOf(Class<?> type) throws IOException, URISyntaxException {
        var names = new ArrayList<String>();
        try (var jar =
                new JarFile(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toFile())) {
            for (var entry : jar.stream().filter(file -> file.getName().endsWith(".class")).toList()) {
                for (var constant : ClassFile.of().parse(jar.getInputStream(entry).readAllBytes()).constantPool()) {
                    if (constant instanceof StringEntry text
                            && text.stringValue().matches("junit\\.(jupiter|platform)\\.[\\w.-]*\\w")) {
                        names.add(text.stringValue());
                    }
                }
            }
        }
        return names;
    }
}
