package dev.detsim.runner.common.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Chars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UserPropertiesTest {
    @ParameterizedTest
    @ValueSource(strings = {"db.password=x", "DB_PASS=x", "dbPwd=x", "apiKey=x", "APIKEY=x", "github.token=x",
        "clientSecret=x",
        "gpg.passphrase=x", "basicAuth=x", "url=postgres://me:x@db/shop", "url=https://x@host/repo",
        "url=amqp://me:a/b@host",
        "url=jdbc:oracle:thin:me/x@db", "url=jdbc:postgresql://db/shop?user=me&password=x", "url=Server=db;Pwd=x",
        "url=https://host/?sig=x",
        "argLine=-Xmx1g -Dpin=1", "args=--password x", "json={\"token\": \"x\"}", "header=Bearer abcdefgh",
        "a=ghp_aaaaaaaaaaaa",
        "a=eyJhbGciOiJ.e30.x", "a=AKIAIOSFODNN7EXAMPLE", "a=wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY",
        "a=0123456789abcdef0123456789abcdef",
        "a=-----BEGIN PRIVATE KEY-----\nx"})
    void aSecretIsNamedButNeitherPrintedNorStored(String property) {
        var name = property.substring(0, property.indexOf('='));
        assertThat(of(property).printable()).isEmpty();
        assertThat(of(property).encoded()).isEqualTo("-D" + name + ",");
        assertThat(of(property).advice().orElseThrow()).contains("-D" + name + "=VALUE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"buyers=2", "passengers=3", "keys=10", "author=me", "auth.enabled=true",
        "mail=me@example.com", "empty=",
        "url=jdbc:postgresql://db:5432/shop?ssl=true", "type=com.example.ConcurrentLinkedOrderQueue",
        "session.timeout=5",
        "maven.repo.local=/srv/builds/shop/target/user-repository", "dir=/srv/junit-1234567890123456789/data",
        "detsim.jdk=/opt/jdk"})
    void otherValuesAreKept(String property) {
        assertThat(of(property).printable()).containsExactly("-D" + property);
        assertThat(of(property).advice()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"detsim.seeds=9", "detsim.prove=a.json", "test=A", "it.test=A",
        "maven.test.failure.ignore=true"})
    void whatWouldDefeatAReplayIsDropped(String property) {
        assertThat(of(property)).isEqualTo(UserProperties.NONE);
    }

    @Test
    void optionsAreDroppedFromTheArgLine() {
        assertThat(of("argLine=-Ddetsim.seeds=9 -Dx=1").printable()).containsExactly("-DargLine= -Dx=1");
    }

    @Property(seed = "1", tries = 200)
    void encodingLosesNothing(@ForAll String value) {
        var properties = new UserProperties(List.of("-Da=" + value, "-Pb"));
        assertThat(properties.encoded()).matches("[\\w%+*.,-]+");
        assertThat(UserProperties.decode(properties.encoded())).isEqualTo(properties);
    }

    @Property(seed = "2", tries = 100)
    void shellsReadAWordFromOneLine(@ForAll @StringLength(max = 12) @Chars({'c', '1', ' ', '\n', '\r', '\t', '\'', '"',
        '\\', '$', '`', '!', '%', '(', ')', '*', ';'}) String value) throws IOException {
        var word = Shell.word("-Da=" + value);
        assertThat(word).doesNotContainPattern("\\p{Cntrl}");
        for (var shell : List.of("sh", "bash")) {
            try (var output = new ProcessBuilder(shell, "-c", "printf '[%s]' " + word).start().getInputStream()) {
                assertThat(new String(output.readAllBytes(), StandardCharsets.UTF_8)).isEqualTo("[-Da=" + value + "]");
            }
        }
    }

    private static UserProperties of(String property) {
        var parts = property.split("=", 2);
        return UserProperties.of("-D", Map.of(parts[0], parts[1]));
    }
}
