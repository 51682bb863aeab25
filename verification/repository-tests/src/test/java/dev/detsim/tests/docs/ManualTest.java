package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the links, length and vocabulary of the Markdown files. */
class ManualTest {
    private static final List<Path> DOCUMENTS =
            Repository.files().filter(file -> file.toString().endsWith(".md")).toList();
    private static final Path DOCS = Repository.ROOT.resolve("docs");
    private static final Path CONTENTS = DOCS.resolve("README.md");

    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern WORD = Pattern.compile("\\S+");

    /** Terms that the manual has replaced with standard ones. */
    private static final Pattern RETIRED_TERMS = Pattern.compile("(?i)\\b(hold-ups?|held up|makes? room|made room"
            + "|what it takes|as ever|mend(s|ed)?|threads meet|with a sentence|losse?s? of power|whoever|twins?"
            + "|doors?|knobs?|fault enumeration|weak findings?|likely bugs?)\\b");
    private static final Pattern DIARY =
            Pattern.compile("\\b(?=\\d*[a-f])(?=[a-f]*\\d)[0-9a-f]{7,40}\\b|(?i:\\b(first tr(y|ied|ies)|one-off)\\b)");

    @Test
    void linksLeadToFilesAndHeadings() {
        assertThat(DOCUMENTS.stream().flatMap(document -> links(document).filter(link -> !resolves(document, link))
                .map(link -> name(document) + ": " + link))).isEmpty();
    }

    @Test
    void everyPageIsInTheTableOfContents() {
        assertThat(links(CONTENTS).map(DOCS::resolve))
                .containsAll(pages().filter(page -> !page.equals(CONTENTS)).toList());
    }

    @Test
    void everyGuideEndsWithItsLimits() {
        assertThat(pages().filter(page -> page.startsWith(DOCS.resolve("guides")))).isNotEmpty()
                .allSatisfy(guide -> assertThat(anchors(guide)).as("%s", name(guide)).endsWith("limits"));
    }

    @Test
    void theReadmeHasAtMost800Words() {
        assertThat(countWords(Repository.text("README.md"))).isBetween(1L, 800L);
    }

    /** Counts code and tables too. To add a topic, shorten another, as CONTRIBUTING.md describes. */
    @Test
    void theManualHasAtMost53000Words() {
        assertThat(pages().map(Repository::text).mapToLong(ManualTest::countWords).sum()).isBetween(1L, 53_000L);
    }

    @Test
    void noDocumentUsesARetiredTerm() {
        assertThat(DOCUMENTS.stream().flatMap(document -> matches(RETIRED_TERMS, document)
                .map(term -> name(document) + ": " + term))).isEmpty();
    }

    /** Another project's revision belongs in the address of a link. */
    @Test
    void noDocumentNamesACommitOrTellsOfATry() {
        assertThat(DOCUMENTS.stream().flatMap(document -> matches(DIARY, document)
                .map(text -> name(document) + ": " + text))).isEmpty();
    }

    private static Stream<String> matches(Pattern pattern, Path document) {
        String text = CODE_SPAN.matcher(withoutCodeBlocks(document)).replaceAll("`");
        String prose = text.replaceAll("\\]\\([^)]+\\)", "]").replaceAll("\\s+", " ");
        return pattern.matcher(prose).results().map(MatchResult::group);
    }

    private static boolean resolves(Path document, String link) {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]);
        return target.toFile().exists() && (parts.length == 1 || anchors(target).anyMatch(parts[1]::equals));
    }

    /** Returns the anchors that GitHub derives from the headings. */
    private static Stream<String> anchors(Path document) {
        return HEADING.matcher(withoutCodeBlocks(document)).results().map(heading -> heading.group(1)
                .toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N} _-]", "").replace(' ', '-'));
    }

    private static Stream<String> links(Path document) {
        return LINK.matcher(withoutCodeBlocks(document)).results().map(link -> link.group(1));
    }

    private static Stream<Path> pages() {
        return DOCUMENTS.stream().filter(document -> document.startsWith(DOCS));
    }

    private static String withoutCodeBlocks(Path document) {
        return FENCED_CODE.matcher(Repository.text(document)).replaceAll("");
    }

    private static long countWords(String text) {
        return WORD.matcher(text).results().count();
    }

    private static Path name(Path document) {
        return Repository.ROOT.relativize(document);
    }
}
