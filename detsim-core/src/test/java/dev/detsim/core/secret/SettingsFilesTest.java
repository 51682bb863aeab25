package dev.detsim.core.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFilesTest {
    private static final String SECRET = "in-a-file-7";

    @AfterEach
    void forget() {
        Secrets.forget();
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing.token=in-a-file-7", "a=1\r\nbilling.token = in-a-file-7 \r\n",
        "\uFEFFdb.password: in-a-file-7", "db.password in-a-file-7", "db.password=in-a-\\\r\n    file-7",
        "db.password=\\u0069n-a\\-file-7", "db.password=in-a-file-7\ndb.password=other",
        "export STRIPE_KEY=in-a-file-7",
        "export API_TOKEN=\"in-a-file-7\" # live", "API_TOKEN='in-a-file-7'\r\n", "API_TOKEN=in-a-file-7 # live",
        "DIR=C:\\users\nAPI_TOKEN=in-a-file-7", "DATABASE_URL=\"postgres://ann:in-a-file-7@db/shop\"",
        "db.password=${DB_PASSWORD:in-a-file-7}", "[db]\npassword = \"in-a-file-7\"",
        "shop:\n  name: a\n  billing:\n    token: in-a-file-7\n", "password:\n  live: 'in-a-file-7'",
        "token: >-\n  in-a-file-7\nname: a", "environment:\n  - DB_PASSWORD=in-a-file-7"})
    void aSecretIsFoundInEachSyntax(String file) {
        assertThat(Secrets.mask(SECRET)).isEqualTo(SECRET);
        Secrets.learnFile("settings", file.getBytes(UTF_8), false);
        assertThat(Secrets.mask("{\"in-a-file-7\"=1} [in-a-file-7]")).isEqualTo("{\"***\"=1} [***]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop.name=in-a-file-7", "# billing.token=in-a-file-7", "token.url=in-a-file-7",
        "billing.token=\nname=in-a-file-7", "token:\n  name: in-a-file-7", "token: |\n  a\nname: in-a-file-7"})
    void otherValuesAreShown(String file) {
        Secrets.learnFile("settings", file.getBytes(UTF_8), false);
        assertThat(Secrets.mask(SECRET)).isEqualTo(SECRET);
    }

    @Test
    void aSecretIsFoundInEachEncoding() {
        for (var encoding : List.of(UTF_8, UTF_16, ISO_8859_1)) {
            Secrets.forget();
            Secrets.learnFile(".env", "PASSWORD=\"grün\\n\\\"7\\\"\"".getBytes(encoding), false);
            assertThat(Secrets.mask("grün\n\"7\"")).as("%s", encoding).isEqualTo("***");
        }
    }

    @Test
    void messagesAndDescriptionsAreNoSecrets() {
        Secrets.learnFile("/shop/messages_de.properties",
                "login.password=Kennwort\nerror.password=At least 8 letters\napi.token=in-a-file-7".getBytes(UTF_8),
                false);
        Secrets.learnFile("driver.properties", "password=The user's word\ntoken=in-a-jar-7".getBytes(UTF_8), true);
        Secrets.learnFile("/messages/app.properties", "password=correct horse staple".getBytes(UTF_8), false);
        assertThat(Secrets
                .mask("Kennwort, At least 8 letters, The user's word, in-a-file-7, in-a-jar-7, correct horse staple"))
                .isEqualTo("Kennwort, At least 8 letters, The user's word, ***, ***, ***");
    }

    @Property(seed = "1", tries = 300)
    void whatPropertiesStoresIsFoundAfterAnyText(@ForAll("texts") String before, @ForAll("texts") String text)
            throws IOException {
        var properties = new Properties();
        properties.setProperty("db.password", "a" + text);
        var file = new ByteArrayOutputStream();
        file.writeBytes((before + "\n\n").getBytes(UTF_8));
        properties.store(file, null);
        assertThat(SettingsText.entries(file.toByteArray())).contains(Map.entry("db.password", "a" + text));
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries
                .of("token", "=", ":", " ", "\"", "\"\"\"", "'", "`", "\\", "#", "|", "\n", "\r", "- ", "${a:", "}",
                        "export ", "ü", "日")
                .list().ofMaxSize(10).map(parts -> String.join("", parts));
    }
}
