package dev.detsim.tests.viewer;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Gives tests a {@link Viewer}. All of them share one headless browser. */
final class Chromium implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Viewer.class;
    }

    @Override
    public Viewer resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(Viewer.class,
                _ -> new Viewer(start()), Viewer.class);
    }

    /** Returns whether the browser and its driver are installed. */
    static boolean isInstalled() {
        return browser().isPresent() && driver().isPresent();
    }

    /** Both programs are named, so Selenium downloads nothing. */
    private static ChromeDriver start() {
        var options = new ChromeOptions().setBinary(browser().orElseThrow()).addArguments("--headless",
                "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
                "--disable-component-update", "--disable-sync", "--disable-smooth-scrolling",
                "--window-size=1400,900");
        if ("root".equals(System.getProperty("user.name"))) {
            options.addArguments("--no-sandbox"); // The sandbox does not start as root.
        }
        options.setScriptTimeout(Duration.ofMinutes(2));
        return new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(driver().orElseThrow()).build(),
                options);
    }

    private static Optional<File> browser() {
        return onPath(List.of("chromium", "chromium-browser", "google-chrome", "chrome"));
    }

    private static Optional<File> driver() {
        return onPath(List.of("chromedriver"));
    }

    private static Optional<File> onPath(List<String> names) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .flatMap(folder -> names.stream().map(name -> Path.of(folder, name))).filter(Files::isExecutable)
                .findFirst().map(Path::toFile);
    }
}
