package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.SecretSamples.CANARY;
import static dev.detsim.tests.verdict.SecretSamples.PROPERTY;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.ProcessResult;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Searches every file of a failing build for the secrets of {@link SecretSamples}, and checks that its results still work. */
@Tag("slow")
class SecretOutputsTest {
    private static final String PASSWORD = "the-" + CANARY + "-of-the-shop";
    private static final Pattern PACKED = Pattern.compile("[A-Za-z0-9+/]{100,}+");

    @TempDir
    Path home;

    @BeforeEach
    void setPassword() throws IOException {
        System.setProperty(PROPERTY, PASSWORD);
        for (Path old : reports()) {
            Files.delete(old);
        }
    }

    @AfterEach
    void clearPassword() {
        System.clearProperty(PROPERTY);
    }

    @Test
    @SharesJvms
    void fieldsAreMaskedAndTheRaceIsStillShown() throws Exception {
        build("races").with("explain=10m", "stepsTo=" + home.resolve("steps.md")).run().expect("races", FAILED);
        assertThat(outputs()).doesNotContain(CANARY).contains("passphrase = ***#", "accessToken = ***#")
                .containsPattern("fencingToken = \\d");
    }

    @Test
    void requestsAreMaskedInTheViewerAndInEventFiles() throws Exception {
        for (String file : List.of("events.html", "events.tsv")) {
            build("requests").with("seed=1", "events=" + home.resolve(file)).run().expect("requests", FAILED);
            assertThat(content(home.resolve(file))).contains("/quote?api_key=***&n=1", "\"refreshToken\":\"***\"");
        }
        assertThat(outputs()).doesNotContain(CANARY);
    }

    @Test
    void aSettingIsMaskedEverywhereAndAKeptPlanStillFails() throws Exception {
        var build =
                build("quotesSettings").with("corpus=" + home.resolve("corpus"), "outputTo=" + home.resolve("output"));
        assertThat(build.run().expect("quotesSettings", FAILED).console()).contains("rejected *** and ***");
        assertThat(build.run().failures("quotesSettings").getFirst().text("check")).isEqualTo("corpus");
        assertThat(outputs()).doesNotContain(CANARY).contains("logs in with ***");
    }

    @Test
    void baselineEntriesMatchWithAndWithoutTheSecretAndOnlyTheirFailure() throws Exception {
        var build = build("quotesSettings");
        String entry = build.withBaseline(List.of()).run().newEntries().getFirst();
        assertThat(entry).contains("rejected *** and ***");
        String withoutId = entry.replaceFirst(" :: id .*", "");
        for (String form : List.of(entry, withoutId, withoutId.replace("*** and ***", PASSWORD))) {
            build.withBaseline(List.of(form)).run().expectStatus(0);
        }
        build.withBaseline(List.of(withoutId.replace("*** and", "*** or"))).run().expectStatus(1);
    }

    @Test
    void shardsStoreNoSecretAndTheirMergeKeepsTheIdentity() throws Exception {
        var build = build("quotesSettings");
        Object ids = build.run().failures("quotesSettings").getFirst().array("ids");
        var sharded = build.with("shards=2", "results=" + home.resolve("results"));
        sharded.with("shard=0").run();
        sharded.with("shard=1").run();
        assertThat(sharded.with("shard=merge").run().failures("quotesSettings").getFirst().array("ids")).isEqualTo(ids);
        assertThat(outputs()).doesNotContain(CANARY).contains("dev.detsim.runner.jvm.Thrown");
    }

    @Test
    void aSecretThatAForkedJvmHasSetIsMasked() throws Exception {
        build("quotesSettings").with("forks=1").runInChildJvm(List.of("-D" + PROPERTY + "=" + PASSWORD))
                .expectStatus(1);
        assertThat(outputs()).doesNotContain(CANARY).contains("rejected *** and ***");
    }

    @Test
    void aReplayScriptAsksForTheSecretAndDoesNotPassWithoutIt() throws Exception {
        String script = build("quotesSettings").run().failures("quotesSettings").getFirst().text("script");
        var without = run(script);
        assertThat(without.status()).isEqualTo(2);
        assertThat(without.lines().getLast()).contains("-D" + PROPERTY + "=VALUE");
        var with = run(script, "-D" + PROPERTY + "=" + PASSWORD);
        assertThat(with.status()).isEqualTo(1);
        assertThat(String.join("\n", with.lines())).contains("logs in with ***", "rejected ***")
                .doesNotContain(CANARY, "stores no secrets");
    }

    @Test
    void secretsOfFilesAreMaskedInEachJvmAndTheKeptPlanStillFails(@TempDir Path files) throws Exception {
        Files.writeString(files.resolve("local.properties"), "billing.token=properties-\\\r\n  " + CANARY + "\r\n");
        Files.writeString(files.resolve(".env"), "export STRIPE_KEY=\"dotenv-" + CANARY + "\" # live\n");
        try (var jar = new ZipOutputStream(Files.newOutputStream(files.resolve("settings.jar")))) {
            jar.putNextEntry(new ZipEntry("application.properties"));
            jar.write(("db.password=resource-" + CANARY).getBytes(ISO_8859_1));
        }
        var build = build("readsFiles").with("explain=10m", "forks=1", "corpus=" + home.resolve("corpus"));
        var results = Build.runInChildJvm(List.of("-D" + SecretSamples.FILES + "=" + files),
                List.of(build, build.with("explain=0")));

        assertThat(results.getLast().failures("readsFiles").getFirst().text("check")).isEqualTo("corpus");
        assertThat(outputs()).doesNotContain(CANARY).contains("lost a login of [***, ***, ***, ***]",
                "operation log in ***\n", "sessions [***");
    }

    @Test
    void aSecretThatWasReadOutsideASimulationIsMasked(@TempDir Path files) throws Exception {
        Files.writeString(files.resolve("app.yml"), "api:\n  key: stream-" + CANARY);
        Files.writeString(files.resolve("prod.env"), "TOKEN=channel-" + CANARY);
        String secrets;
        try (var stream = new FileInputStream(files.resolve("app.yml").toFile())) {
            secrets = new String(stream.readAllBytes(), ISO_8859_1).split("key: ", -1)[1] + " "
                    + Files.readString(files.resolve("prod.env")).split("=", -1)[1];
        }
        assertThatThrownBy(() -> Simulator.seed(1).run(_ -> {
            throw new IllegalStateException("rejected " + secrets);
        })).hasMessageEndingWith("rejected *** ***");
    }

    @Test
    void commandsAndPathsWorkIfSecretsEqualTheirWords() throws Exception {
        String module = Path.of("").toAbsolutePath().getFileName().toString();
        var secrets = Map.of("A_PASSWORD", module, "B_PASSWORD", "stockroom", "C_PASSWORD", "SecretSamples",
                "D_PASSWORD", "detsim-corpus", "E_PASSWORD", "processors", "F_PASSWORD", "100000s");
        var result = Build.runInChildJvm(List.of(), secrets, List.of(build("stockroom").with("timeLimit=100000s")))
                .getFirst();
        var failure = result.failures("stockroom").getFirst();

        assertThat(result.entries("stockroom").getFirst().text("test")).endsWith(".SecretSamples.stockroom");
        assertThat(result.console()).contains("refused *** at the door", "reproduce: " + failure.text("command"),
                "Keep as a regression test: " + failure.text("keep"), "Fast replay: " + failure.text("script"));
        assertThat(failure.text("command") + failure.text("keep")).contains("=100000s").doesNotContain("***");
        for (String file : List.of("Trace viewer", "Full report")) {
            assertThat(Path.of(ProcessResult.found(file + ": (\\S+)", result.console()))).exists();
        }
        assertThat(run(failure.text("script")).status()).isEqualTo(1);

        // This JVM knows none of these secrets.
        String plan = result.entries("stockroom").getFirst().objects("findings").getFirst().text("plan");
        assertThat(plan).contains(": refused *** at the door\n", "\nprocessors ");
        assertThat(build("stockroom").with("plan=" + Files.writeString(home.resolve("plan.txt"), plan)).run()
                .expect("stockroom", FAILED).console()).contains("refused stockroom");
    }

    private static ProcessResult run(String... command) throws IOException, InterruptedException {
        return ProcessResult.of(new ProcessBuilder(command).redirectErrorStream(true));
    }

    private Build build(String test) {
        return Build.of(home, SecretSamples.class, test);
    }

    private static List<Path> reports() throws IOException {
        try (var files = Files.list(Files.createDirectories(Path.of("target", "detsim")))) {
            return files.filter(file -> file.getFileName().toString().startsWith(SecretSamples.class.getName()))
                    .toList();
        }
    }

    private String outputs() throws IOException {
        var all = new StringBuilder();
        try (var files = Files.walk(home)) {
            for (Path file : Stream.concat(files.filter(Files::isRegularFile), reports().stream()).toList()) {
                all.append(file).append(":\n").append(content(file));
            }
        }
        return all.toString();
    }

    /** Returns the text of a file, followed by what the viewer or a shard has packed into it. */
    private static String content(Path file) throws IOException {
        String text = Files.readString(file, ISO_8859_1);
        return text + PACKED.matcher(text).results().map(packed -> unpacked(packed.group())).toList();
    }

    private static String unpacked(String letters) {
        byte[] bytes = Base64.getDecoder().decode(letters.length() % 4 == 1 ? letters + "A" : letters);
        try (var inflated = new InflaterInputStream(new ByteArrayInputStream(bytes))) {
            return new String(inflated.readAllBytes(), ISO_8859_1);
        } catch (IOException notCompressed) {
            return new String(bytes, ISO_8859_1);
        }
    }
}
