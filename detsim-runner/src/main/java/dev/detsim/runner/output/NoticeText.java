package dev.detsim.runner.output;

import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.Durations;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Bug;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.SymptomText;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that list the notices of a test. */
public final class NoticeText {
    private static final int MOST = 10;

    private NoticeText() {
    }

    /** Returns the lines for at least one notice. {@code command} gives the command that repeats the run of a notice. */
    public static String of(String test, List<Finding> notices, SymptomRules rules,
            Function<Occurrence, String> command) {
        var text = new StringJoiner("\n");
        text.add("detsim: %s: %s, although %s failed no run:".formatted(test,
                Figures.count(notices.size(), "notice"),
                notices.size() == 1 ? "it has" : "they have"));
        notices.stream().limit(MOST)
                .forEach(notice -> text.add(lines(notice) + "\n    reproduce: " + command.apply(notice.first())));
        if (notices.size() > MOST) {
            text.add("  and " + Figures.count(notices.size() - MOST)
                    + " more, which appear when these are ignored or fixed");
        }
        text.add("  To fail the test and get a report: -Ddetsim.symptoms="
                + new SymptomRules(SymptomRules.Mode.FAIL, rules.ignored()).text()
                + ". To ignore one: -Ddetsim.symptoms=" + rules.text() + ",-NAME");
        return Plain.text(text.toString());
    }

    private static String lines(Finding notice) {
        var bug = notice.bug().asNotice().orElseThrow();
        var details = Stream.concat(bug.description().lines().skip(1),
                bug.thrown().map(SymptomText::exception).stream().flatMap(String::lines).limit(1));
        String when = notice.bug().kind() != Bug.Kind.SYMPTOM ? notice.bug().kind().toString()
                : "%s, first in seed %d at %s".formatted(Figures.count(notice.runs(), "run"),
                        notice.first().run().seed(),
                        Durations.text(bug.origin().nanos()));
        return "  %s (%s; name: %s)".formatted(bug.description().lines().findFirst().orElse(""), when,
                bug.names().getFirst())
                + details.map(line -> "\n    " + Plain.line(line)).collect(Collectors.joining());
    }

    /** Returns a notice in one line, for the closing table. */
    public static String brief(Finding notice) {
        var bug = notice.bug().asNotice().orElseThrow();
        return Plain.text(bug.description().lines().findFirst().orElse("")
                + bug.thrown().map(thrown -> ": " + thrown.type()).orElse(""));
    }
}
