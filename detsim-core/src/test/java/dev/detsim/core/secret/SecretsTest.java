package dev.detsim.core.secret;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {
    /** In each text, {@code X} is a secret that no setting has. */
    @ParameterizedTest
    @ValueSource(strings = {"GET /quote?id=7&api_key=X&n=1 HTTP/1.1", "{\"refreshToken\":\"X\",\"id\":7}",
        "{\\\"password\\\": \\\"X\\\"}", "{'client_secret': 'X'}", "{\"apiKeys\":[X]}", "Login[user=ann, password=X]",
        "{PGPASSWORD=X, USER=ann}", "Server=db;Pwd=X;Port=1", "-Ddb.pass=X -ea", "run --password X --fast",
        "login failed, password: X (ann)", "X-Api-Key: X\\r\\nHost: a", "Authorization: X\r\n", "sends Bearer X to a",
        "{authorization=[X], host=[a]}", "<password>X</password>", "amqp://me:X@host/a", "jdbc:oracle:thin:me/X@db",
        "create role app login password 'X'", "ALTER USER a IDENTIFIED WITH plugin BY 'X'", "SET PASSWORD FOR a = 'X'",
        "alter role a password $$X$$", "update users set password_hash = crypt('X', 'bf') where id = 7",
        "insert into users (name, password, n) values ('a,b', 'X', 1), (lower('B'), 'X', 2) -> INSERT 0 2",
        "calls source.setPassword(\"X\")", "DB_PASSWORD_PROD=X", "token=X", "password=\"X",
        "-----BEGIN RSA PRIVATE KEY-----X-----END RSA PRIVATE KEY-----"})
    void masksExactlyTheValueAfterAName(String template) {
        String text = template.replaceAll("X(?!-Api)", "un7known");
        assertThat(Secrets.mask(text)).isEqualTo(text.replace("un7known", "***"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            password 'it''s a b' valid             | password '***' valid
            {"secret":"a\\"b c","n":1}              | {"secret":"***","n":1}
            password=a,b;c&d next                  | password=*** next
            pin=1234                               | pin=***
            Authorization: Basic YW5uOmFiYw==      | Authorization: ***
            Cookie: a=1; sid=2 to shop             | Cookie: *** to shop
            https://me:a/b@c@host/x@y              | https://me:***@host/x@y
            uses ghp_aaaaaaaaaaaa now              | uses *** now
            """)
    void findsTheEndOfAValue(String text, String masked) {
        assertThat(Secrets.mask(text)).isEqualTo(masked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"token=3", "fencingToken = 1234567", "token=\"t1\"", "tokenCount=12345678",
        "tokenizer=standard-1", "keyCount=7", "key=order-123456", "PWD=/srv/shop", "passwordLength=1024",
        "secretName=db-login", "password=null", "password == other", "passengers=ann-and-bob", "bypass=always-1",
        "idempotencyKey=123e4567-e89b-42d3-a456-426614174000", "invalid token: expected 3",
        "Basic authentication failed",
        "shop.LoginTest.wrongPassword: seed-3 failed", "bad password: java.lang.IllegalStateException: no",
        "reads Login#1.password = char[]#2 at Password.java:12", "writes Login.token = ***#2 at Login.java:3",
        "connects to secret:8080", "write to key otp:user:*", "http://host:8080/users/me@example.com",
        "sends \"password=\" to a", "Add \"-Ddb.password=VALUE\" to this command", "update a set password = $1",
        "-Ddetsim.fingerprint=props:db.password=3f,use.secret=12ab", "password=${db.password}", "task-scheduler-12345"})
    void leavesHarmlessTextAlone(String text) {
        assertThat(Secrets.mask(text)).isEqualTo(text);
    }

    @Test
    void masksTheValueOfASettingInEveryForm() {
        String secret = "Zq/8 \"w'&\\ü-lkj";
        Secrets.learn("SHOP_KEY", secret);
        assertThat(List.of(secret, URLEncoder.encode(secret, UTF_8), secret.replace("'", "''"),
                secret.replace("\\", "\\\\").replace("\"", "\\\""), HexFormat.of().formatHex(secret.getBytes(UTF_8))))
                .allSatisfy(form -> assertThat(Secrets.mask("a" + form + "b")).isEqualTo("a***b"));
        for (String user : List.of("a:", "an:", "ann:")) {
            assertThat(Secrets.mask(Base64.getEncoder().encodeToString((user + secret).getBytes(UTF_8))))
                    .matches(".{3,6}\\*{3}.?=*");
        }
        assertThat(Secrets.mask("was Zq/8 \"… and … ü-lkj!")).isEqualTo("was ***… and … ***!");
        assertThat(Secrets.mask("was <Zq/8 \"w'&\\ü-[lkj]>")).isEqualTo("was <***[lkj]>");
        assertThat(Secrets.maskRaw("say Zq/8 \"w", 9, 11)).isEqualTo("***");
    }

    @Test
    void learnsAPasswordInsideASetting() {
        Secrets.learn("DATABASE_URL", "postgres://ann:in%2Fside-9@db/shop");
        assertThat(Secrets.mask("ann at db: in/side-9")).isEqualTo("ann at db: ***");
    }

    @ParameterizedTest
    @CsvSource({"db.password, test", "db.password, postgres", "use.secret, true", "token.count, 31415926",
        "PWD, /srv/shop-1", "TOKEN_URL, https://login-1/token", "tokenizer, standard-1", "SSH_AUTH_SOCK, /tmp/a-1/b"})
    void commonValuesAndHarmlessSettingsAreNotMaskedElsewhere(String name, String value) {
        Secrets.learn(name, value);
        assertThat(Secrets.mask("was " + value)).isEqualTo("was " + value);
    }

    @Test
    void aPlainWordIsMaskedOnlyOnItsOwn() {
        Secrets.learn("db.password", "swordfish");
        assertThat(Secrets.mask("swordfish. com.swordfish.App swordfishes"))
                .isEqualTo("***. com.swordfish.App swordfishes");
    }

    @ParameterizedTest
    @CsvSource({"AUTH ann x, AUTH *** ***", "hello 3 auth ann x, hello 3 auth *** ***", "GET auth, GET auth",
        "CONFIG SET requirepass x, CONFIG SET requirepass ***", "ACL SETUSER ann on >x, ACL SETUSER ann on ***",
        "HSET user:1 password x name ann, HSET user:1 password *** name ann", "SET token 3, SET token 3"})
    void masksTheWordsOfACommand(String command, String masked) {
        assertThat(String.join(" ", Secrets.maskWords(List.of(command.split(" ", -1))))).isEqualTo(masked);
    }

    @Test
    void aStreamMasksAcrossWritesAndKeepsOtherBytes() {
        var target = new ByteArrayOutputStream();
        var masked = new MaskedOutput(target::writeBytes);
        for (byte each : "grün\npassword=abc".getBytes(ISO_8859_1)) {
            masked.write(each);
        }
        masked.flush();
        assertThat(target.toString(ISO_8859_1)).isEqualTo("grün\npassword=***");
    }

    @Property(seed = "1", tries = 500)
    void anyTextIsAcceptedAndAFramedSecretIsGone(@ForAll("texts") String text) {
        assertThat(Secrets.mask(text + "\n{\"password\":\"un7known\"}")).doesNotContain("un7known");
        assertThat(Secrets.maskRaw(text, 0, text.length()).replace("*", "")).hasSizeLessThanOrEqualTo(text.length());
    }

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries
                .of("password", "token", "Cookie", "=", ":", " ", "\"", "'", "\\", "[", "]", "(", ")", ",", "<", ">",
                        "://", "@", "a1b2c3", "…", "$$", "insert into t (pin) values ", "identified by ", "AUTH", "\n",
                        "--")
                .list().ofMaxSize(12).map(parts -> String.join("", parts));
    }
}
