package dev.detsim.tests.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.detsim.core.trace.Ending;
import dev.detsim.core.trace.EventFormat;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Rules that keep the trace viewer and JSON out of the core, and all JSON output in one writer. */
class ViewerBoundaryTest {
    private static final ArchRule FORMATS = classes().that().implement(EventFormat.class)
            .and().doNotHaveFullyQualifiedName("dev.detsim.core.trace.EventTable")
            .should().resideInAPackage("dev.detsim.runner.output.viewer");
    private static final ArchRule JSON_CLASSES = classes().that().haveNameMatching("(?i).*json[^.]*")
            .should().resideOutsideOfPackages("dev.detsim", "dev.detsim.core..", "dev.detsim.tests..");
    /** The name of a JSON member, in a string literal or a text block. */
    private static final Pattern JSON_MEMBER = Pattern.compile("\\\\\"\\w+\\\\\":|(\\{ ?|\\n *)\"\\w+\":");
    private static final Pattern PRODUCT_SOURCE = Pattern.compile("(integrations/)?detsim-[^/]+/src/main/.*");

    /** A class that breaks both class rules. */
    private static final class JsonFormat implements EventFormat {
        @Override
        public void add(TraceEvent event) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void end(Ending ending) {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void theTableIsTheOnlyEventFormatOutsideTheViewer() {
        FORMATS.check(Product.CLASSES);
        assertThat(rejectsTheFixture(FORMATS)).isTrue();
    }

    @Test
    void theCoreHasNoJsonClasses() {
        JSON_CLASSES.check(Product.CLASSES);
        assertThat(rejectsTheFixture(JSON_CLASSES)).isTrue();
    }

    private static boolean rejectsTheFixture(ArchRule rule) {
        return rule.evaluate(new ClassFileImporter().importClasses(JsonFormat.class)).hasViolation();
    }

    @Test
    void theCoreHasNoWebResources() throws IOException {
        assertThat(webResources("detsim-core")).isEmpty();
        assertThat(webResources("detsim-runner")).contains("picture.html", "picture.js", "picture.css");
    }

    private static List<String> webResources(String module) throws IOException {
        try (var files = Files.walk(Repository.ROOT.resolve(module + "/src/main"))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(".*\\.(html|js|css|json)")).toList();
        }
    }

    @Test
    void noModuleBuildsJsonFromStrings() {
        assertThat(Repository.sources().stream().filter(ViewerBoundaryTest::isProductSource)).isNotEmpty()
                .filteredOn(file -> JSON_MEMBER.matcher(Repository.text(file)).find()).isEmpty();
        assertThat(List.of("return \"{\\\"seed\\\":\" + seed;", "{\"seed\": %d}", "{\n    \"seed\": %d\n}"))
                .allMatch(JSON_MEMBER.asPredicate());
    }

    private static boolean isProductSource(Path file) {
        return PRODUCT_SOURCE.matcher(Repository.ROOT.relativize(file).toString()).matches();
    }
}
