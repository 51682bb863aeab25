package dev.detsim.runner.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A headless Chromium that opens pages from {@code file:} URLs. Tests that use it are skipped if Chromium is not installed. */
final class Browser {
    /** The option that lets the page's asynchronous work finish. It takes no real time, but stops the page's clock while scripts run. */
    static final String UNTIL_IDLE = "--virtual-time-budget=10000";
    private static final List<String> NAMES = List.of("chromium", "chromium-browser", "google-chrome", "chrome");

    private Browser() {
    }

    /** Opens the page and returns its final document as HTML. All files are written to {@code directory}. */
    static String open(String page, Path directory, String... options) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(executable(), "--headless", "--no-sandbox", "--disable-gpu",
                "--no-first-run", "--disable-quic", "--disable-background-networking", "--disable-component-update",
                "--disable-sync", "--user-data-dir=" + directory.resolve("profile"), "--window-size=1200,800",
                "--dump-dom"));
        command.addAll(List.of(options));
        command.add(Files.writeString(directory.resolve("run.html"), page).toUri().toString());
        Path document = directory.resolve("document.html");
        Process process = new ProcessBuilder(command).redirectOutput(document.toFile())
                .redirectError(directory.resolve("log").toFile()).start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("Chromium has exited").isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroy();
        }
        return Files.readString(document);
    }

    private static String executable() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> NAMES.stream().map(name -> Path.of(folder, name))).filter(Files::isExecutable)
                .findFirst().map(Path::toString)
                .orElseGet(() -> abort("none of " + NAMES + " is in PATH: the trace viewer is not tested"));
    }
}
