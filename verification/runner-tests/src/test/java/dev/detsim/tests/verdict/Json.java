package dev.detsim.tests.verdict;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** An object in the JSON report. A missing member reads as empty. */
record Json(Map<?, ?> members) {
    static Json read(Path file) throws IOException {
        return new Json(
                Files.exists(file)
                        && dev.detsim.runner.common.exchange.Json.read(Files.readString(file)) instanceof Map<?, ?> root
                                ? root
                                : Map.of());
    }

    String text(String name) {
        return Objects.toString(members.get(name), "");
    }

    Json object(String name) {
        return new Json(members.get(name) instanceof Map<?, ?> object ? object : Map.of());
    }

    List<?> array(String name) {
        return members.get(name) instanceof List<?> elements ? elements : List.of();
    }

    /** Returns the failing runs of a test's entry. */
    List<Json> failingRuns() {
        return objects("findings").stream().flatMap(finding -> finding.objects("failingRuns").stream()).toList();
    }

    /** Returns the notices of a test's entry. */
    List<Json> notices() {
        return objects("findings").stream().filter(finding -> finding.text("level").equals("notice")).toList();
    }

    List<Json> objects(String name) {
        return array(name).stream().map(element -> new Json((Map<?, ?>) element)).toList();
    }
}
