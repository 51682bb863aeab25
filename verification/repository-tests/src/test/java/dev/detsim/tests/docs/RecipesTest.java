package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The manual's commands and workflows also work from Windows, and with a private copy of detsim. */
class RecipesTest {
    private static final String PROGRAM = "(?:mvn|gradle|\\./gradlew|docker) ";
    private static final Pattern COMMAND =
            Pattern.compile("(?m)(?<=^ {4})" + PROGRAM + ".*$|(?<=`)" + PROGRAM + "[^`\n]*(?=`)");
    /** PowerShell splits an unquoted option at a dot, rejects one with a comma, and reads {@code $NAME:} as a drive. */
    private static final Pattern MISREAD = Pattern.compile("(?<= )-[A-Za-z]\\S*[.,]\\S*|\\$\\w+:");
    /** The first major version of each action that does not run on the deprecated Node 20. */
    private static final Map<String, Integer> OLDEST_ACTIONS =
            Map.of("checkout", 5, "setup-java", 5, "cache", 5, "upload-artifact", 6, "download-artifact", 7);
    private static final String WORKFLOWS = Repository.text("docs/guides/ci.md");

    @Test
    void powerShellReadsEachCommandAsAPosixShellDoes() {
        var commands = Repository.files().map(file -> Repository.ROOT.relativize(file).toString())
                .filter(page -> page.matches("docs/(?!contributing|results).*\\.md"))
                .map(page -> Repository.text(page).replaceAll("(?ms)^ *```.*?^ *```", ""))
                .flatMap(text -> COMMAND.matcher(text).results().map(MatchResult::group));

        assertThat(commands).hasSizeGreaterThan(50).noneMatch(MISREAD.asPredicate());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvn test -Ddetsim.seeds=5", "mvn -Pinstall,kafka", "docker run -v \"$PWD:/src\" image"})
    void aCommandThatPowerShellMisreadsIsFound(String command) {
        assertThat(command).containsPattern(MISREAD);
    }

    /** Git for Windows sets {@code core.autocrlf}. The checkout is that of the index, in a new repository with the same attributes. */
    @Test
    void aCloneOnWindowsHasTheSameBytes(@TempDir Path folder) throws IOException, InterruptedException {
        var files = List.of(".gitattributes", "integrations/detsim-servers/src/main/c/build.sh", "build/release",
                "docs/images/trace-viewer.png");
        for (String file : files) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.copy(Repository.ROOT.resolve(file), folder.resolve(file));
        }
        var git = new ProcessBuilder("sh", "-c",
                "git init -q && git add . && git -c core.autocrlf=true checkout-index --all --prefix=clone/");
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));

        assertThat(ProcessResult.of(git.directory(folder.toFile())).status()).isZero();
        assertThat(files).allSatisfy(file -> assertThat(folder.resolve("clone").resolve(file))
                .hasSameBinaryContentAs(Repository.ROOT.resolve(file)));
    }

    @Test
    void eachCheckoutOfDetsimCanReadAPrivateRepository() {
        assertThat(List.of(WORKFLOWS.split("\n +- ", -1)))
                .filteredOn(step -> step.contains("repository: your-org/detsim")).hasSize(3)
                .allMatch(step -> step.contains("token: ${{ secrets."));
    }

    @Test
    void noActionNeedsADeprecatedRuntime() {
        assertThat(Pattern.compile("uses: actions/(\\S+)@v(\\d+)").matcher(WORKFLOWS).results()).isNotEmpty()
                .allSatisfy(action -> assertThat(Integer.parseInt(action.group(2))).as(action.group())
                        .isGreaterThanOrEqualTo(OLDEST_ACTIONS.getOrDefault(action.group(1), Integer.MAX_VALUE)));
    }
}
