package dev.detsim.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.StringLength;

/** The parsers of scripts and of file modes. */
class ShellScriptPropertiesTest {
    @Property(seed = "1")
    void quotedWordsAreKeptAsTheyAre(@ForAll @Size(max = 5) List<@StringLength(max = 8) String> arguments) {
        List<String> words = arguments.stream().map(word -> word.replace("'", "")).toList();
        String script = "ls" + words.stream().map(word -> " '" + word + "'").collect(Collectors.joining());
        assertThat(ShellScript.parse(script).orElseThrow()).singleElement()
                .satisfies(call -> assertThat(call.words().stream().skip(1)).containsExactlyElementsOf(words));
    }

    @Property(seed = "1")
    void whatNeedsARealShellIsRejected(@ForAll @Chars({'a', ' ', '/', '2'}) @StringLength(max = 4) String before) {
        for (char special : "$`|*?<>(~\\#'&{[".toCharArray()) {
            assertThat(ShellScript.parse("ls " + before + special + "x")).isEmpty();
        }
    }

    @Property(seed = "1")
    void anyScriptIsRejectedOrHasOnlyCallsWithWords(
            @ForAll @Chars({'a', ' ', ';', '&', '\'', '"', '\n', '2', '>',
                '1'}) @StringLength(max = 12) String script) {
        assertThat(ShellScript.parse(script).orElse(List.of())).noneMatch(call -> call.words().isEmpty());
    }

    @Property(seed = "1")
    void anyModeIsRejectedOrGivesPermissionBits(
            @ForAll @Chars({'u', 'a', '+', '-', '=', 'r', 'X', ',', '0', '7'}) @StringLength(max = 6) String mode) {
        assertThat(FileMode.parse(mode).map(parsed -> parsed.applyTo(0100644, false)).orElse(0)).isBetween(0, 07777);
    }
}
