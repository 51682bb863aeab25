package dev.detsim.tests.guide;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Checks that every Java block of the README and the user's manual is an excerpt of a source file. */
@NullMarked
class SnippetsTest {
    private static final Pattern JAVA_BLOCK =
            Pattern.compile("^```java\n(.*?)^```$", Pattern.DOTALL | Pattern.MULTILINE);

    @Test
    void everyJavaBlockIsInASourceFile() {
        List<Path> files = Repository.files().toList();
        List<String> sources = files.stream().filter(file -> file.toString().endsWith(".java"))
                .map(Repository::text).map(SnippetsTest::withoutIndentation).toList();
        List<String> blocks = files.stream().filter(SnippetsTest::isManualPage)
                .flatMap(page -> JAVA_BLOCK.matcher(Repository.text(page)).results())
                .map(block -> withoutIndentation(block.group(1))).toList();
        assertThat(blocks).hasSizeGreaterThan(15);
        assertThat(blocks.stream().filter(block -> sources.stream().noneMatch(source -> source.contains(block))))
                .as("Java blocks that are in no source file").isEmpty();
    }

    private static boolean isManualPage(Path file) {
        Path page = Repository.ROOT.relativize(file);
        return page.equals(Path.of("README.md"))
                || page.startsWith("docs") && !page.startsWith("docs/contributing") && page.toString().endsWith(".md");
    }

    private static String withoutIndentation(String code) {
        return code.lines().map(String::strip).collect(joining("\n", "\n", "\n"));
    }
}
