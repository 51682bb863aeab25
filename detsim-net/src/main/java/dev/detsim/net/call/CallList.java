package dev.detsim.net.call;

import dev.detsim.Call;
import dev.detsim.net.protocol.MessageText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the calls that did occur, for a hold that got no message. Use it in real mode. */
final class CallList {
    /** Maximum number of lines for the calls before the hold, and again for those after it. */
    private static final int MAX_LINES = 12;

    private CallList() {
    }

    /** Returns sentences and lines. The first {@code earlier} calls of the script had begun before the hold. */
    static String text(SelectedCalls selection, int earlier) {
        List<Call> calls = selection.script().calls();
        List<Call> later = calls.subList(earlier, calls.size());
        return Stream.of(
                Stream.of(later.isEmpty()
                        ? "No call has begun since it was created. Create a hold before its call is sent."
                        : "Expected it to select one of the calls since it was created:"),
                lines(later, selection), earlier == 0 ? Stream.<String>empty() : Stream.of("Earlier calls:"),
                lines(calls.subList(0, earlier), selection), selection.script().hints().stream())
                .flatMap(lines -> lines).collect(Collectors.joining("\n"));
    }

    /** Each method and route has one line. Those that only the test's filter can have rejected come first. */
    private static Stream<String> lines(List<Call> calls, SelectedCalls selection) {
        var groups = calls.stream()
                .collect(Collectors.groupingBy(Call::toString, LinkedHashMap::new, Collectors.toList())).values();
        return Stream.concat(
                groups.stream().sorted(Comparator.comparing(group -> !selection.route().test(group.getFirst())))
                        .limit(MAX_LINES).map(CallList::line),
                groups.size() > MAX_LINES ? Stream.of("    and " + (groups.size() - MAX_LINES) + " more")
                        : Stream.empty());
    }

    private static String line(List<Call> group) {
        Call last = group.getLast();
        return "    " + last + (group.size() == 1 ? ": " : ", " + group.size() + " times, last: ")
                + latest(last, last.requests())
                + (last.replies().isEmpty() ? "" : " -> " + latest(last, last.replies()))
                + last.status().map(", status "::concat).orElse("");
    }

    private static String latest(Call call, List<Call.Message> messages) {
        return messages.isEmpty() ? "no message" : MessageText.of(call.method(), messages.getLast().value());
    }
}
