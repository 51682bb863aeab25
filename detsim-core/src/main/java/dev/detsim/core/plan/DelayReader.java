package dev.detsim.core.plan;

import dev.detsim.core.trace.Site;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the line of a delay in a plan. The forms that older plans use become {@linkplain Hint hints}. */
final class DelayReader {
    private static final String THREAD = "\\S+/\\d{1,9}";
    private static final String COUNT = "[1-9]\\d{0,8}";
    private static final String VISIT = " (?:every visit|visit (?<visit>" + COUNT + "))";
    private static final String INSTRUCTION =
            "(?:(?:read|write|call|pass) \\S+|synchronize|initialize) #" + COUNT + " in \\S+\\(\\S*\\)"
                    + "|unnamed [0-9a-f]{8}";
    private static final Pattern LINE = Pattern.compile("delay (?<anchor>.+) for (?:(?<nanos>\\d{1,18})ns"
            + "(?<all> with its process)?|(?<next>" + THREAD + "))");
    private static final Pattern POSITION = Pattern.compile("(?<node>\\S+) at (?<site>" + INSTRUCTION
            + "|start|yield|unpark|notify|unlock|network|disk|collection|completion)(?: after (?<after>" + INSTRUCTION
            + "|nothing))?"
            + VISIT);
    private static final Pattern HINT = Pattern.compile("(?:(?<thread>" + THREAD + ") )?at (?<point>\\d{1,18})"
            + "|(?<node>\\S+) (?:before (?<what>\\S+) (?<number>" + COUNT + ") in (?<method>\\S+)"
            + "|at site (?<site>[0-9a-f]{8})" + VISIT + ")");
    private static final String EXPECTED =
            "delay NODE at OPERATION #1 in CLASS.METHOD(TYPES) visit 2 for 25000ns, with an operation such as"
                    + " read FIELD, write FIELD, call CLASS.METHOD or synchronize."
                    + " To preempt the thread, replace the duration with the thread that runs next, such as test.1/2";

    private DelayReader() {
    }

    static Delay read(String line) {
        Matcher m = PlanReader.match(line, LINE, EXPECTED);
        Matcher position = POSITION.matcher(m.group("anchor"));
        Anchor at = position.matches() ? position(position) : hint(PlanReader.match(m.group("anchor"), HINT, EXPECTED));
        return m.group("next") != null ? Delay.preemption(at, m.group("next"))
                : new Delay(at, Long.parseLong(m.group("nanos")), m.group("all") != null, Optional.empty());
    }

    private static Position position(Matcher m) {
        return new Position(m.group("node"), Site.parse(m.group("site")),
                Optional.ofNullable(m.group("after")).map(Site::parse), visit(m.group("visit")));
    }

    private static int visit(@Nullable String number) {
        return number == null ? Position.EVERY : Integer.parseInt(number);
    }

    private static Hint hint(Matcher m) {
        if (m.group("point") != null) {
            long point = Long.parseLong(m.group("point"));
            return m.group("thread") == null ? new Hint.RunPoint(point)
                    : new Hint.ThreadPoint(m.group("thread"), point);
        }
        return m.group("site") != null
                ? new Hint.SiteNumber(m.group("node"), HexFormat.fromHexDigits(m.group("site")),
                        visit(m.group("visit")))
                : new Hint.AtPlace(m.group("node"),
                        new Place(m.group("what"), m.group("method"), Integer.parseInt(m.group("number"))));
    }
}
