package dev.detsim.tests.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** The simulated commands against the machine's own. */
@EnabledOnOs(OS.LINUX)
class CommandTwinsTest {
    private final Path home = Files.createTempDirectory("commands");

    CommandTwinsTest() throws IOException {
    }

    private record Ended(int status, String output, boolean hasErrors) {
        List<String> words() {
            return List.of(output.strip().split("\\s+"));
        }
    }

    private Ended run(String... command) throws Exception {
        Process process = new ProcessBuilder(command).directory(home.toFile()).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        boolean hasErrors = process.getErrorStream().readAllBytes().length > 0;
        return new Ended(process.waitFor(), output, hasErrors);
    }

    @TwinTest(seeds = 2)
    void chmodChangesWhatLsShows(Seen seen) throws Exception {
        Files.writeString(Files.createDirectories(home.resolve("a dir")).resolve("file"), "12345");
        for (String mode : List.of("755", "0740", "u+x,go=r", "a-x,u+X", "a+rX", "g+w", "ug=rwx,o=")) {
            seen.answer(run("/bin/chmod", "-R", mode, "a dir"));
            List<String> file = run("ls", "-ld", "a dir/file").words();
            seen.answer(file.get(0) + " " + file.get(1) + " " + file.get(4) + " " + file.getLast());
            seen.answer(run("ls", "-l", "-d", "a dir").words().getFirst());
        }
    }

    @TwinTest(seeds = 2)
    void aMissingFileFailsTheCommand(Seen seen) throws Exception {
        for (String line : List.of("chmod 600 none", "ls -ld none", "du -sk none", "df -kP none", "ln none other")) {
            seen.answer(run(line.split(" ", -1)));
        }
    }

    @TwinTest(seeds = 2)
    void linksAreCreatedAndCountedOnce(Seen seen) throws Exception {
        Files.write(home.resolve("data"), new byte[100_000]);
        seen.answer(run("ln", "data", "hard"));
        seen.answer(run("ln", "-s", "data", "soft"));
        seen.answer(run("ln", "-s", "hard", "soft"));
        seen.answer(run("ln", "-sf", "hard", "soft"));
        seen.answer(Files.readSymbolicLink(home.resolve("soft")) + " " + run("ls", "-ld", "hard").words().get(1));
        assertThat(Long.parseLong(run("du", "-sk", ".").words().getFirst())).isBetween(100L, 120L);
    }

    @TwinTest(seeds = 2)
    void theHolesOfASparseFileUseNoSpace(Seen seen) throws Exception {
        try (var file = new RandomAccessFile(home.resolve("sparse").toFile(), "rw")) {
            file.setLength(100 << 20);
            seen.answer(run("du", "-sk", "sparse"));
            file.seek(1 << 20);
            file.write(new byte[5_000]);
            seen.answer(run("du", "-sk", "sparse"));
        }
    }

    @TwinTest(seeds = 2)
    void aForcedLinkThatFailsRemovesNothing(Seen seen) throws Exception {
        Files.writeString(home.resolve("a"), "first");
        Files.writeString(home.resolve("b"), "second");
        Files.createDirectories(home.resolve("dir/a"));
        for (String line : List.of("ln -s a soft", "ln -f a .", "ln -sf a .", "ln -f a dir/../a", "ln -sf soft a",
                "ln -f soft soft", "ln -f a dir", "ln -sf a dir", "ln -f dir b", "ln -f none b", "ln -f a b",
                "ln -f a b")) {
            seen.answer(line + ": " + run(line.split(" ", -1)));
            seen.answer(Files.readString(home.resolve("soft")) + " " + Files.readString(home.resolve("b")) + " "
                    + Files.isDirectory(home.resolve("dir/a")));
        }
    }

    @TwinTest(seeds = 2)
    void dfAgreesWithTheJdk(Seen seen) throws Exception {
        List<String> words = run("bash", "-c", "exec 'df' '-k' '-P' '" + home + "' 2>/dev/null").words();
        seen.answer(words.subList(0, 7) + " " + words.size());
        assertThat(Long.parseLong(words.get(8))).isEqualTo(home.toFile().getTotalSpace() / 1024);
    }

    @TwinTest(seeds = 2)
    void aShellRunsSimpleScripts(Seen seen) throws Exception {
        for (String script : List.of("echo 1000", "echo 'a  b'\"c;\"; echo d;", "ls -ld none && echo no; echo yes",
                "ls -ld none 2>/dev/null", "ls -ld none >/dev/null 2>&1", "echo a >/dev/null && echo b",
                "exec chmod 700 .; echo no")) {
            seen.answer(run("sh", "-c", script));
        }
    }

    @TwinTest(seeds = 2)
    void outputCanBeRedirected(Seen seen) throws Exception {
        var file = Files.writeString(home.resolve("log"), "old\n").toFile();
        for (Redirect to : List.of(Redirect.appendTo(file), Redirect.to(file), Redirect.DISCARD)) {
            Process process = new ProcessBuilder("sh", "-c", "echo new").redirectOutput(to).start();
            seen.answer(process.getInputStream().read() + " " + process.onExit().get().exitValue());
            seen.answer(Files.readString(file.toPath()));
        }
        Process merged = new ProcessBuilder("ls", "-ld", "/no/such/file").redirectErrorStream(true).start();
        seen.answer((merged.getInputStream().read() >= 0) + " " + merged.getErrorStream().read());
    }
}
