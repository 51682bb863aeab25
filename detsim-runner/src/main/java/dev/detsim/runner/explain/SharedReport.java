package dev.detsim.runner.explain;

import dev.detsim.runner.common.exchange.CommonCause;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The one report on a cause, to which the other tests with that cause refer.
 *
 * @param test the name of the test that has the report
 * @param file the full report, if it was saved
 */
public record SharedReport(CommonCause cause, String test, Optional<Path> file) {
    /** Returns the lines that refer to the report. */
    public String reference() {
        return "Same cause as " + test + (cause.text().isEmpty() ? "" : ": " + cause.text())
                + file.map(path -> "\nReport of that test: " + path).orElse("");
    }
}
