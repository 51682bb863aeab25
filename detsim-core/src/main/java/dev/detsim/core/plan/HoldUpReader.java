package dev.detsim.core.plan;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the line of a hold-up in the text of a plan. */
final class HoldUpReader {
    private static final String THREAD = "\\S+/\\d{1,9}";
    private static final Pattern FORM = Pattern.compile("delay (?:(?:(?<thread>" + THREAD
            + ") )?at (?<point>\\d{1,18})|(?<node>\\S+) before (?<what>\\S+) (?<number>[1-9]\\d{0,8}) in (?<method>\\S+)"
            + "|(?<visitor>\\S+) at site (?<site>[0-9a-f]{8}) (?:every visit|visit (?<visit>[1-9]\\d{0,8})))"
            + " for (?:(?<nanos>\\d{1,18})ns(?<all> with its process)?|(?<next>" + THREAD + "))");
    private static final String EXPECTED =
            "delay at POINT for 25000ns, delay NODE at site 3fa2c1d0 visit 2 for 25000ns,"
                    + " or delay NODE before access 2 in CLASS.METHOD for 25000ns."
                    + " To preempt the thread, replace the duration with the thread that runs next, such as test.1/2";

    private HoldUpReader() {
    }

    static HoldUp read(String line) {
        Matcher m = PlanReader.match(line, FORM, EXPECTED);
        long nanos = m.group("nanos") == null ? 0 : Long.parseLong(m.group("nanos"));
        long point = m.group("point") == null ? 0 : Long.parseLong(m.group("point"));
        HoldUp read = new HoldUp(m.group("thread") == null ? "" : m.group("thread"), point, Optional.empty(), nanos,
                m.group("all") != null, Optional.ofNullable(m.group("next")));
        if (m.group("site") != null) {
            return read.at(m.group("visitor"), new Visit(HexFormat.fromHexDigits(m.group("site")),
                    m.group("visit") == null ? Visit.EVERY : Integer.parseInt(m.group("visit"))));
        }
        return m.group("node") == null ? read
                : read.before(m.group("node"),
                        new Place(m.group("what"), m.group("method"), Integer.parseInt(m.group("number"))));
    }
}
