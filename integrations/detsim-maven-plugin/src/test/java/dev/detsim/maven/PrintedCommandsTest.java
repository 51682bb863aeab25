package dev.detsim.maven;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.TestList;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.plugin.Knob;
import dev.detsim.runner.common.plugin.Shell;
import dev.detsim.runner.common.plugin.UserProperties;
import dev.detsim.runner.finding.ReproduceCommand;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.apache.maven.surefire.api.testset.TestListResolver;

/** A real shell splits each printed command, and Surefire's own filter reads its selection. The shell only prints the words. */
@Tag("slow")
class PrintedCommandsTest {
    /** What the JVM allows in the names of classes and methods. */
    private static final List<String> IN_NAMES =
            List.of("\"", "'", "`", " ", "  ", "\t", "\n", "\r", "#", "::", ":", ",",
                    "+", "*", "?", "!", "%", "%s", "$", "${x}", "\\", "\\n", "]", "{", "}", "(", ")", "-", "--", "=",
                    "~", "&", "|",
                    "@", "größe", "e\u0301", "日本", "\uD83D\uDE00", "\uD835\uDC00", "\u00A0", "\u2028", "\u201c",
                    "\u001b", "a", "7",
                    "test", "class", "seed", "reproduce: ", "password", "token=", "wrongPassword");

    private record Selected(Map<String, List<String>> selected) implements Subject {
        @Override
        public Class<?> type() {
            return PrintedCommandsTest.class;
        }

        @Override
        public Optional<String> method() {
            return Optional.empty();
        }

        @Override
        public SimBody body() {
            throw new AssertionError("the test is only named");
        }
    }

    @Provide
    Arbitrary<String> names() {
        return joined(IN_NAMES);
    }

    @Provide
    Arbitrary<String> values() {
        return joined(Stream.concat(IN_NAMES.stream(), Stream.of(".", "/", ";", "[", "<", ">", "-D")).toList());
    }

    @Provide
    Arbitrary<List<String>> words() {
        return values().list().ofMinSize(1).ofMaxSize(20);
    }

    private static Arbitrary<String> joined(List<String> parts) {
        return Arbitraries.of(parts).list().ofMinSize(1).ofMaxSize(4).map(chosen -> String.join("", chosen));
    }

    @Property(seed = "1", tries = 100)
    void aShellReadsEachWordAsItWas(@ForAll("words") List<String> words) throws Exception {
        assertThat(split(words.stream().map(Shell::word).collect(Collectors.joining(" ")))).isEqualTo(words);
    }

    @Property(seed = "2", tries = 200)
    void mavenGetsTheTestAndItsOptions(@ForAll("names") String type, @ForAll("names") String method,
            @ForAll("names") String earlier, @ForAll("values") String value) throws Exception {
        var properties = UserProperties.of("-D", Map.of("shop.name", value));
        var tool = new LaunchTool(LaunchTool.Kind.MAVEN, "mvn", "test", properties, false);

        var words = printed(tool, "com.acme." + type + "Test", method, earlier);
        assertThat(words.subList(0, 2)).containsExactly("mvn", "test");
        assertThat(words.subList(5, words.size())).isEqualTo(properties.printable().toList());
        assertOptions(words.subList(3, 5).stream().map(word -> word.substring("-D".length())), earlier);
        var filter = new TestListResolver(words.get(2).substring("-Dtest=".length()));
        assertThat(filter.shouldRun("com/acme/" + type + "Test.class", method)).as("%s", words).isTrue();
        assertThat(filter.shouldRun("com/acme/Other.class", method)).isFalse();
    }

    @Property(seed = "3", tries = 100)
    void gradleGetsTheTestAndItsOptions(@ForAll("names") String type, @ForAll("names") String method,
            @ForAll("names") String earlier) throws Exception {
        var words = printed(LaunchTool.GRADLE, type + "Test", method, earlier);

        assertOptions(words.subList(1, 3).stream(), earlier);
        assertThat(words.subList(3, words.size() - 1)).containsExactly("gradle", "test", "--rerun", "--tests");
        assertThat(words.get(words.size() - 1)).doesNotStartWith("-");
        // An asterisk is the only special character of Gradle's filters.
        assertThat(type + "Test." + method)
                .matches(Stream.of(words.get(words.size() - 1).split("\\*", -1)).map(Pattern::quote)
                        .collect(Collectors.joining(".*", "(?s)", "")));
    }

    private static void assertOptions(Stream<String> assignments, String earlier) {
        var read = settings(assignments.map(word -> word.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1])));
        assertThat(read.given().number(Knob.SEED)).hasValue(-7);
        assertThat(read.plainTests().after()).containsExactly("com.acme.First#" + earlier);
    }

    private static Settings settings(Map<String, String> options) {
        return Settings.of(Knobs.read(new KnobSource(name -> Optional.empty(), Set.of(), options)));
    }

    /** Returns the words of a command, as a report prints it and a shell reads it. */
    private static List<String> printed(LaunchTool tool, String type, String method, String earlier) throws Exception {
        var after = new Setting(Knob.AFTER, TestList.text(List.of("com.acme.First#" + earlier)), Knob.AFTER.key());
        var line = Plain.text("reproduce: " + ReproduceCommand.of(tool, new Selected(Map.of(type, List.of(method))), -7,
                settings(Map.of()), List.of(after)));
        assertThat(line.lines()).hasSize(1);
        return split(line.substring("reproduce: ".length()));
    }

    private static List<String> split(String words) throws IOException, InterruptedException {
        var shell = new ProcessBuilder("sh").redirectErrorStream(true).start();
        try (var script = shell.getOutputStream()) {
            script.write(("printf '%s\\0' " + words + "\n").getBytes(UTF_8));
        }
        var printed = List.of(new String(shell.getInputStream().readAllBytes(), UTF_8).split("\0", -1));
        assertThat(shell.waitFor()).as("%s", printed).isZero();
        return printed.subList(0, printed.size() - 1);
    }
}
