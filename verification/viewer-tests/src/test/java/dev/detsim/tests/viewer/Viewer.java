package dev.detsim.tests.viewer;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.interactions.WheelInput.ScrollOrigin;

/**
 * A trace viewer in the window of a small laptop. All input goes through the browser's mouse and keyboard. Scripts only read the page, and
 * wait until it is drawn.
 */
final class Viewer implements AutoCloseable {
    static final int WIDTH = 1280;
    static final int HEIGHT = 650;
    private static final String NEXT_FRAME = "requestAnimationFrame(() => requestAnimationFrame(arguments[0]))";

    private final ChromeDriver browser;
    private int visits;

    Viewer(ChromeDriver browser) {
        this.browser = browser;
    }

    /** Opens a page in light mode, and waits until it has loaded its trace or given up. */
    Viewer open(Path page, String fragment) {
        openWithoutWaiting(page, fragment);
        browser.executeAsyncScript("""
                const check = () => document.getElementById('verdict').textContent.startsWith('Loading')
                  ? requestAnimationFrame(check) : arguments[0]()
                check()""");
        return settle();
    }

    Viewer open(Path page) {
        return open(page, "");
    }

    void openWithoutWaiting(Path page, String fragment) {
        emulateSize(WIDTH, HEIGHT);
        emulateColorScheme("light");
        // Without a new query, the browser would keep the state of the same page.
        browser.get(page.toUri() + "?" + ++visits + fragment);
    }

    Viewer resize(int width, int height) {
        emulateSize(width, height);
        return settle();
    }

    private void emulateSize(int width, int height) {
        browser.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    Viewer colorScheme(String scheme) {
        emulateColorScheme(scheme);
        return settle();
    }

    private void emulateColorScheme(String scheme) {
        browser.executeCdpCommand("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    private Viewer settle() {
        browser.executeAsyncScript(NEXT_FRAME);
        return this;
    }

    /** Returns a builder for input that takes no time. */
    Actions input() {
        return new Actions(browser, Duration.ZERO);
    }

    Viewer perform(Actions input) {
        input.perform();
        return settle();
    }

    Viewer press(CharSequence... keys) {
        return perform(input().sendKeys(keys));
    }

    /** Scrolls an element into view, and clicks it. Fails if another element covers it. */
    Viewer click(WebElement element) {
        element.click();
        return settle();
    }

    Viewer click(String selector) {
        return click(one(selector));
    }

    Viewer doubleClick(String selector) {
        return perform(input().doubleClick(one(selector)));
    }

    Viewer wheel(String selector, int pixels) {
        return perform(input().scrollFromOrigin(ScrollOrigin.fromElement(one(selector)), 0, pixels));
    }

    /** Returns the selector of the checkbox of a kind, such as {@code PACKET}, or of a node, such as {@code node n1}. */
    static String checkbox(String value) {
        return "input[value='" + value + "']";
    }

    WebElement one(String selector) {
        return browser.findElement(By.cssSelector(selector));
    }

    List<WebElement> all(String selector) {
        return browser.findElements(By.cssSelector(selector));
    }

    Rectangle box(String selector) {
        return one(selector).getRect();
    }

    /** Returns the text that is displayed in an element. */
    String text(String selector) {
        return one(selector).getText();
    }

    @SuppressWarnings("unchecked") // The script returns an array of strings.
    List<String> texts(String selector) {
        return (List<String>) read("return [...document.querySelectorAll(arguments[0])].map(one => one.textContent)",
                selector);
    }

    String value(String selector) {
        return requireNonNull(one(selector).getDomProperty("value"));
    }

    Object read(String script, Object... arguments) {
        return requireNonNull(browser.executeScript(script, arguments));
    }

    /** Returns the descriptions in the rows that are drawn. */
    List<String> rows() {
        return texts("#run .row .words");
    }

    /** Returns the step, the thread and the whole text of the selected event, after checking that all of its row is in sight. */
    String selected() {
        assertThat(read("""
                const row = document.querySelector('#run .row.chosen')?.getBoundingClientRect()
                const list = document.getElementById('run').getBoundingClientRect()
                return row !== undefined && row.top >= list.top - 1 && row.bottom <= list.bottom + 1"""))
                .as("the selected row is in sight").isEqualTo(true);
        return texts("#whole").getFirst().replaceFirst("  \\S+ s  ", " ");
    }

    String hint() {
        return text("#hint");
    }

    String title() {
        return requireNonNull(browser.getTitle());
    }

    byte[] screenshot() {
        return browser.getScreenshotAs(OutputType.BYTES);
    }

    /** Returns the page as a PDF file, in Base64. */
    String print() {
        return String
                .valueOf(browser.executeCdpCommand("Page.printToPDF", Map.of("preferCSSPageSize", true)).get("data"));
    }

    @Override
    public void close() {
        browser.quit();
    }
}
