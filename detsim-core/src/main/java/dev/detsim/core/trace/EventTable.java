package dev.detsim.core.trace;

import dev.detsim.core.secret.Secrets;
import java.io.IOException;

/**
 * One event a line, with tabs between its fields. Line breaks, tabs and backslashes within a field are written as {@code \n},
 * {@code \t} and {@code \\}.
 */
final class EventTable implements EventFormat {
    private static final String HEAD = "time\tstep\tnode\tthread\tkind\tpeer\tend\tdetail\n";
    private final Appendable out;

    EventTable(Appendable out) throws IOException {
        this.out = out;
        out.append(HEAD);
    }

    @Override
    public void add(TraceEvent e) throws IOException {
        long end = e.reach().end();
        out.append("%s\t%d\t%s\t%s\t%s\t%s\t%s\t%s\n".formatted(seconds(e.nanos()), e.step(), e.node(),
                escaped(e.thread()),
                e.kind(), e.reach().peer(), end == 0 ? "" : end < 0 ? "never" : seconds(end), escaped(e.detail())));
    }

    @Override
    public void end(Ending ending) {
        // a table has no end
    }

    static String seconds(long nanos) {
        return "%d.%09d".formatted(nanos / 1_000_000_000, nanos % 1_000_000_000);
    }

    private static String escaped(String text) {
        return Secrets.mask(text).replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
    }
}
