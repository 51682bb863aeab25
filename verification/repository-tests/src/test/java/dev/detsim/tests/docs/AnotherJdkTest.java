package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the page on other JDKs says that HotSpot must be like: each class that knows looks whether this one is. */
class AnotherJdkTest {
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\|");

    static Stream<String> classes() {
        String page = Repository.text("docs/contributing/porting.md");
        String section = page.substring(page.indexOf("## HotSpot assumptions"), page.indexOf("## JDK code"));
        return ROW.matcher(section).results().map(row -> row.group(1));
    }

    @ParameterizedTest
    @MethodSource("classes")
    void hotSpotIsAsItIsSupposedToBe(String simpleName) {
        assertThatCode(() -> Class.forName(qualified(simpleName))).doesNotThrowAnyException();
    }

    private static String qualified(String simpleName) {
        Path source = Repository.sources().stream().filter(file -> file.endsWith(simpleName + ".java")).findFirst()
                .orElseThrow();
        String path = source.toString();
        return path.substring(path.indexOf("/java/") + "/java/".length(), path.length() - ".java".length())
                .replace('/', '.');
    }

    @Test
    void anotherHotSpotIsNoticed() throws ReflectiveOperationException {
        var offset = Class.forName("java.lang.DetsimVm").getMethod("fieldOffset", String.class, String.class);
        assertThatThrownBy(() -> offset.invoke(null, "ObjectMonitor", "_nobody")).cause()
                .isInstanceOf(InternalError.class).hasMessage("this VM has no ObjectMonitor._nobody");
    }
}
