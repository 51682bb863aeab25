package dev.detsim.tests.guide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each guide to writing tests starts with a whole test, and all whole tests of the manual compile for Java 17. */
@Tag("slow")
class ManualOnJava17Test {
    private static final Pattern JAVA_BLOCK = Pattern.compile("(?s)```java\n(.*?)```");
    /** Libraries that this module lacks. The modules that have these tests compile them for Java 17. */
    private static final Pattern OTHER_MODULES = Pattern
            .compile(
                    "import (org\\.(apache|springframework|testcontainers)|com\\.github|io\\.quarkus|dev\\.detsim\\.(postgres|servers))|(Payments|SettingsServer)\\.class");

    private static Stream<String> blocks(Path page) {
        return JAVA_BLOCK.matcher(Repository.text(page)).results().map(block -> block.group(1));
    }

    private static Stream<String> wholeTests() {
        return Repository.files()
                .filter(file -> file.startsWith(Repository.ROOT.resolve("docs")) && file.toString().endsWith(".md"))
                .flatMap(ManualOnJava17Test::blocks).filter(block -> block.startsWith("import "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"threads", "clusters", "calls", "crash-recovery", "workloads", "frameworks", "containers",
        "postgresql", "kafka", "native-servers"})
    void aGuideStartsWithAWholeTest(String guide) {
        assertThat(blocks(Repository.ROOT.resolve("docs/guides/" + guide + ".md"))).first().asString()
                .startsWith("import ")
                .containsPattern("\nclass \\w+Test \\{\n").endsWith("\n}\n");
    }

    @Test
    void theWholeTestsCompile(@TempDir Path directory) throws IOException {
        var arguments =
                new ArrayList<>(List.of("--release", "17", "-proc:none", "-cp", System.getProperty("java.class.path")));
        var tests = wholeTests().filter(OTHER_MODULES.asPredicate().negate()).toList();
        for (String test : tests) {
            arguments
                    .add(Files.writeString(directory.resolve("Test" + tests.indexOf(test) + ".java"), test).toString());
        }

        assertThat(tests).hasSizeGreaterThanOrEqualTo(6);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    @Test
    void theOthersAreCompiledForJava17InTheirModules() {
        assertThat(wholeTests().filter(OTHER_MODULES.asPredicate())).isNotEmpty().allSatisfy(test -> {
            var source = Repository.files()
                    .filter(file -> file.toString().endsWith("Test.java") && Repository.text(file).endsWith(test))
                    .findFirst().orElseThrow();
            String pom = Repository.text(Path.of(source.toString().replaceFirst("src.test.java.*", "pom.xml")));

            if (pom.contains("spring-boot-starter-parent")) { // Spring Boot 3 compiles for Java 17 by default.
                assertThat(pom).doesNotContainPattern("<java.version>(?!17<)");
            } else if (!pom.contains("<maven.compiler.release>17<")) {
                assertThat(Repository.text(source.resolveSibling("ExampleOnJava17Test.java")))
                        .contains(source.getFileName().toString());
            }
        });
    }
}
