package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.plan.PlanFile;
import dev.detsim.runner.plan.Trial;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that state what a search of error handling has found and covered. */
public final class HandlingSummary {
    /** Maximum number of items that a list on the console shows. */
    private static final int SHOWN = 5;
    private static final String NO_CALL =
            "the tests make no file or socket call in the main code. Select tests that do, or name"
                    + " further packages or jars in detsim.main, as in -Ddetsim.main=com.example.store";
    private static final String NO_TEST =
            "no test passes in a simulation and makes a file or socket call in the main code. Fix"
                    + " the tests that did not pass, or select others";

    private final HandlingResults results;
    private final Coverage ofRuns;
    private final Trial trial;
    private final SymptomRules rules;
    /** What the search has left out, by headings. */
    private final Map<String, List<String>> lists;

    /** Summarizes a search. That reads the main code, to find its error handlers. */
    public HandlingSummary(HandlingResults results, Coverage ofRuns, Trial trial, SymptomRules rules) {
        this.ofRuns = ofRuns;
        this.rules = rules;
        this.results = results;
        this.trial = trial;
        lists = lists();
    }

    /** Returns how far the search has come, without regard to its findings. */
    public Coverage coverage() {
        var status = ofRuns.status();
        var reason = ofRuns.reason();
        if (status == StopReason.OUT_OF_TIME) {
            reason = Optional.of("its share of detsim.budget is used up");
        } else if (status == StopReason.COMPLETE && results.tried().isEmpty()) {
            status = StopReason.NOT_RUN;
            reason = Optional.of(results.cases() > 0 ? "none of its cases could be judged"
                    : results.seen().isEmpty() && results.gaps().isEmpty() ? NO_CALL : NO_TEST);
        }
        return new Coverage(Check.ERROR_HANDLING, status, results.runs(), reason)
                .leavingOut(Stream.concat(casesLeft().stream(), lists.entrySet().stream()
                        .filter(list -> !list.getValue().isEmpty()).flatMap(HandlingSummary::brief)).map(Plain::text));
    }

    private static Stream<String> brief(Map.Entry<String, List<String>> list) {
        var items = list.getValue();
        var lines = new ArrayList<String>();
        lines.add(list.getKey() + (items.isEmpty() ? "" : ":"));
        items.stream().limit(SHOWN).map("  "::concat).forEach(lines::add);
        if (items.size() > SHOWN) {
            lines.add("  and " + Figures.count(items.size() - SHOWN) + " more");
        }
        return lines.stream();
    }

    /**
     * Returns the lines for the console, and saves the whole findings and lists in a file if the build has a place for one.
     *
     * @param findings those that the baseline does not know, the worst first
     * @param command  gives the command that repeats a finding
     */
    public List<String> lines(List<HandlingResults.Found> findings, Function<HandlingResults.Found, String> command) {
        var lines = new ArrayList<String>();
        // The Maven plugin's table has the reasons of all modules.
        coverage().reason().filter(_ -> !trial.subject().isOrdinary() || !results.seen().isEmpty()
                || !trial.around().system().containsKey(SummaryRow.DIRECTORY)).ifPresent(
                        reason -> lines.add("detsim: warning: error handling was not searched completely: " + reason));
        unusedNames().forEach(name -> lines
                .add(("detsim: warning: detsim.main has [%s], but the tests make no file or socket call in it:"
                        + " expected a package, a class, or the file name of a jar on the class path")
                        .formatted(name)));
        if (!results.seen().isEmpty()) {
            lines.add(headline(findings));
            findings.forEach(found -> lines.add("  %-7s  %s: %s".formatted(levelOf(found),
                    Location.brief(found.bug().details().place()), found.bug().details().headline())));
        }
        var file = results.seen().isEmpty() && lists.isEmpty() ? Optional.<Path>empty() : save(findings, command);
        // A whole suite has long lists, whose headings say enough.
        lists.entrySet().stream()
                .flatMap(list -> file.isPresent() && list.getValue().size() > SHOWN ? Stream.of(list.getKey())
                        : brief(list))
                .map("  "::concat).forEach(lines::add);
        file.ifPresent(path -> lines.add("  All findings and lists: " + path));
        return lines.stream().map(Plain::text).toList();
    }

    private Finding.Level levelOf(HandlingResults.Found found) {
        return found.bug().level(rules);
    }

    private String headline(List<HandlingResults.Found> findings) {
        long failures = findings.stream().filter(found -> levelOf(found) == Finding.Level.FAILURE).count();
        int known = results.findings().size() - findings.size();
        String end = casesLeft().orElse("no case is left in the sample");
        return "detsim: error handling: %s%s in %s\n  tried %s of %s in the main code, and %s of %s; %s".formatted(
                findings.isEmpty() ? "no finding"
                        : Figures.count(failures, "failure") + " and "
                                + Figures.count(findings.size() - failures, "notice"),
                known == 0 ? "" : " (and " + known + " known or ignored)", Figures.count(results.cases(), "case"),
                Figures.count(triedPlaces().size()), Figures.count(Set.copyOf(results.seen().values()).size(), "place"),
                Figures.count(results.tried().size()), Figures.count(results.seen().size(), "call stack"), end);
    }

    private Optional<String> casesLeft() {
        return results.left() == 0 ? Optional.empty()
                : Optional.of(Figures.count(results.left(), "case") + " left, because "
                        + (ofRuns.status() == StopReason.COMPLETE || results.cases() >= trial.searches().limit()
                                ? "the limit is reached; raise it with limit:COUNT"
                                : "the search is " + ofRuns.status()));
    }

    private Set<String> triedPlaces() {
        return results.tried().stream().map(results.seen()::get).collect(Collectors.toSet());
    }

    private Map<String, List<String>> lists() {
        var byHeading = new LinkedHashMap<String, List<String>>();
        var tried = triedPlaces();
        var left =
                results.seen().values().stream().filter(place -> !tried.contains(place)).distinct().sorted().toList();
        if (!left.isEmpty()) {
            byHeading.put(Figures.count(left.size(), "place") + " got no error", left);
        }
        results.gaps().forEach(
                (gap, names) -> byHeading.put(Figures.count(names.size(), gap.noun) + " " + gap.text,
                        List.copyOf(names)));
        var finder = new IoHandlers(trial.subject().type().getClassLoader());
        var all = results.outputs().stream().flatMap(output -> finder.in(output).stream()).toList();
        var missed = all.stream()
                .filter(frame -> !results.handlers().contains(frame.getClassName() + ":" + frame.getLineNumber()))
                .map(Location::brief).toList();
        if (!all.isEmpty()) {
            byHeading.put("no case reached %s of %s of I/O errors".formatted(Figures.count(missed.size()),
                    Figures.count(all.size(), "handler"))
                    .replaceFirst("^no case reached 0 of", "the cases reached all"), missed);
        }
        return byHeading;
    }

    private Stream<String> unusedNames() {
        return trial.settings().overrides().main().stream().flatMap(main -> main.names().stream())
                .filter(name -> results.outputs().stream().noneMatch(output -> output.endsWith("/" + name))
                        && results.seen().values().stream().noneMatch(place -> place.contains(" at " + name)));
    }

    private Optional<Path> save(List<HandlingResults.Found> findings, Function<HandlingResults.Found, String> command) {
        var text = new StringBuilder(headline(findings) + "\n\n");
        findings.forEach(found -> text.append("%s: %s\n  %s\nreproduce: %s\n\n".formatted(levelOf(found),
                found.bug().details().headline(), String.join("\n  ", found.bug().details().details()),
                command.apply(found))));
        lists.forEach((heading, items) -> text.append(heading).append(":\n")
                .append(items.stream().map(item -> "  " + item + "\n").collect(Collectors.joining())));
        return trial.around().replays().path(trial.subject(), 0).map(stem -> {
            Path file = Path.of(stem + "-error-handling.txt");
            PlanFile.write(file.toString(), Plain.text(text.toString()));
            return file;
        });
    }
}
