package dev.detsim.core.world.diagnostics;

import dev.detsim.core.trace.CauseChain;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What lies behind an exception of detsim's own, in one line: of many messages, only the first line is shown. */
public final class Causes {
    private static final int MOST = 5;

    private Causes() {
    }

    /** The exception, its causes, and where the innermost of them was thrown. */
    public static String told(Throwable thrown) {
        var all = CauseChain.first(thrown, MOST).toList();
        var place = Stream.of(all.getLast().getStackTrace()).findFirst().map(frame -> ", at " + frame).orElse("");
        return all.stream().map(one -> one.toString().lines().findFirst().orElse(""))
                .collect(Collectors.joining(", caused by ")) + place;
    }
}
