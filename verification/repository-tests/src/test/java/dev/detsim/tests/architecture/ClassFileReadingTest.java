package dev.detsim.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.docs.Repository;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The rule that only {@code ClassFileReader} reads class files from class loaders. */
class ClassFileReadingTest {
    private static final Pattern PRODUCT = Pattern.compile("detsim-\\w+/src/(main|entry)/.*");
    private static final Pattern OPENS_RESOURCE =
            Pattern.compile("(ResourceAsStream|openStream|openConnection)\\b");

    @Test
    void onlyOneClassReadsClassFilesFromLoaders() {
        assertThat(Repository.sources().stream()
                .filter(file -> PRODUCT.matcher(Repository.ROOT.relativize(file).toString()).matches())
                .filter(file -> readsClassFiles(Repository.text(file))).map(Path::getFileName))
                .containsExactly(Path.of("ClassFileReader.java"));
    }

    @Test
    void theRuleFindsOtherReadersButAllowsOtherResources() {
        assertThat(readsClassFiles("loader.getResourceAsStream(name + \".class\")")).isTrue();
        assertThat(readsClassFiles("loader.getResource(\"a/B.class\").openStream()")).isTrue();
        assertThat(readsClassFiles("Page.class.getResourceAsStream(\"page.html\")")).isFalse();
    }

    private static boolean readsClassFiles(String source) {
        return source.contains(".class\"") && OPENS_RESOURCE.matcher(source).find();
    }
}
