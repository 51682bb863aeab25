package dev.detsim.runner.search.exhaustive;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.option.Searches;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** States what a fault search has covered, and what it has left out. */
record FaultCoverage(Survey survey, FaultCases cases, Searches searches, FaultResults results, List<String> omissions,
        boolean wasStopped) {
    /** The number of code locations that a list names. */
    private static final int MOST_NAMED = 5;

    /** Returns the result, followed by indented details. */
    List<String> lines() {
        if (failsWithoutFault()) {
            return List.of("the test fails without an injected fault, so nothing was enumerated");
        }
        var verdict = results.runs().text() + (Omission.RESTART.subjects(results.unfinished().keySet()).isEmpty() ? ""
                : " as far as they ran");
        if (wasStopped) {
            return List.of("the fault search was stopped after %s, in which it began %s of %s".formatted(
                    Figures.count(results.runs().total(), "run"),
                    Figures.count(results.cases()), Figures.count(cases.chosen().size(), "case")));
        }
        var details = Stream.of(kinds(), pairs(), states(), gaps());
        return Stream.concat(
                Stream.of("%s, %s: %s, under one schedule".formatted(subject(),
                        Figures.count(results.runs().total(), "run"),
                        verdict)),
                details.flatMap(lines -> lines).map("  "::concat)).toList();
    }

    /** Returns what the search has not covered. */
    Stream<String> leftOut() {
        return failsWithoutFault() || wasStopped ? lines().stream() : Stream.of(Stream.of("all schedules but one"),
                states().filter(_ -> results.sampled() > 0), gaps()).flatMap(lines -> lines);
    }

    private boolean failsWithoutFault() {
        return results.cases() == 0 && !results.findings().isEmpty() && results.runs().total() == 1;
    }

    private Stream<String> gaps() {
        return Stream.of(untried(), leftOut("first", cases.leftOut()), leftOut("second", results.leftOut()),
                skippedKinds(), silence(), unfinished(results),
                omissions.stream().filter(_ -> results.findings().isEmpty())).flatMap(lines -> lines);
    }

    private String subject() {
        if (searches.faults() == 0) {
            return results.sampled() == 0 ? "every disk state" : "a sample of the disk states";
        }
        long all = cases.chosen().size() + sum(cases.leftOut());
        return results.cases() == all ? "a fault before each operation, " + Figures.count(all, "case")
                : "a fault before some operations, %s of %s".formatted(Figures.count(results.cases()),
                        Figures.count(all, "case"));
    }

    /** Returns a line for each kind, such as {@code connection reset: before 12 sends, 12 replies}. */
    private Stream<String> kinds() {
        var counts = cases.chosen().stream().sorted(Comparator.comparing(FaultCases.Case::kind))
                .collect(Collectors.groupingBy(
                        each -> each.noun() + (each.visit().isInsideReply() ? " inside replies of stubs"
                                : each.visit().part().isOfStub() ? " on calls to stubs" : ""),
                        LinkedHashMap::new,
                        Collectors.groupingBy(FaultCoverage::category, TreeMap::new, Collectors.counting())));
        return counts.entrySet().stream().filter(_ -> results.cases() == cases.chosen().size())
                .map(kind -> kind.getKey() + ": "
                        + kind.getValue().entrySet().stream().map(each -> moments(each.getKey(), each.getValue()))
                                .collect(Collectors.joining(", ")));
    }

    private static Operation category(FaultCases.Case each) {
        var operation = each.visit().part() == CallPart.STUB_REPLY && !each.visit().isInsideReply() ? Operation.REPLY
                : each.visit().operation();
        return operation == Operation.TRANSFER || operation == Operation.FSYNC ? Operation.DISK : operation;
    }

    private static String moments(Operation operation, long count) {
        return switch (operation) {
            case NETWORK -> "before " + Figures.count(count, "network operation");
            case SEND -> "before " + Figures.count(count, "send");
            case REPLY -> "before " + Figures.count(count) + (count == 1 ? " reply" : " replies");
            case DISK, TRANSFER, FSYNC -> "before " + Figures.count(count, "disk operation");
            case END -> "after the last operation" + (count == 1 ? "" : " (" + Figures.count(count, "case") + ")");
        };
    }

    private Stream<String> silence() {
        return Stream.of("no silent connections inside replies of stubs. Run the stub on a node to get them")
                .filter(_ -> cases.chosen().stream().anyMatch(each -> each.visit().isInsideReply()));
    }

    private Stream<String> untried() {
        return cases.untried() == 0 ? Stream.empty()
                : Stream.of("the limit leaves no case at all for " + Figures.count(cases.untried(), "code location"));
    }

    private Stream<String> pairs() {
        return searches.faults() < 2 ? Stream.empty()
                : Stream.of("second fault: " + Figures.count(results.pairs(), "case"));
    }

    private Stream<String> states() {
        var tried = "disk states: " + Figures.count(results.states())
                + (results.findings().isEmpty() ? " tried" : " tried, for each case up to its first failure");
        if (results.states() == 0) {
            return Stream.empty();
        }
        if (results.sampled() > 0) {
            return Stream.of(
                    "%s; only a sample for %s. %s".formatted(tried, Figures.count(results.sampled(), "power failure"),
                            searches.diskStates() ? "Write less data between two fsyncs to try them all"
                                    : "Add disk-states to try them all"));
        }
        return Stream
                .of(tried + (results.findings().isEmpty() && (searches.diskStates() || survey.powerFailures().isEmpty())
                        ? ", which is all of them" : ""));
    }

    private Stream<String> leftOut(String which, Map<String, Long> locations) {
        if (locations.isEmpty()) {
            return Stream.empty();
        }
        var named = locations.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MOST_NAMED)
                .map(each -> "  %s: %s".formatted(Figures.count(each.getValue()), Plain.line(each.getKey())));
        return Stream.concat(Stream.of("left out %s at %s, because of limit:%d. The most are:".formatted(
                Figures.count(sum(locations), which + " fault"), Figures.count(locations.size(), "code location"),
                searches.limit())), named);
    }

    private Stream<String> skippedKinds() {
        var used = cases.chosen().stream().map(FaultCases.Case::kind).collect(Collectors.toSet());
        var skipped =
                survey.targets().stream().filter(target -> target.role() != Survey.Role.STUBS)
                        .flatMap(target -> target.kinds().stream()).map(FaultKind::valueOf).distinct()
                        .filter(kind -> !used.contains(kind))
                        .sorted().map(PlanText::name).collect(Collectors.joining(", "));
        return skipped.isEmpty() ? Stream.empty() : Stream.of("left to the seeds: " + skipped);
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the lines on the faults that did not run their course. */
    static Stream<String> unfinished(FaultResults results) {
        return Stream.of(
                unfinished(results, Omission.RESTART,
                        "%s ended before %s had restarted. To test its recovery, wait for it in the test"),
                unfinished(results, Omission.UNUSED_ERROR,
                        "%s had no fault, because no call on %s could get the error"),
                unfinished(results, Omission.OWN_STOP,
                        "%s did not judge an uncaught exception, because %s was killed or stopped while it still had time to stop by itself"),
                unfinished(results, Omission.UNRELATED_STOP,
                        "%s counted %s as a stop on the injected error, although no I/O error is among its causes"))
                .flatMap(lines -> lines);
    }

    private static Stream<String> unfinished(FaultResults results, Omission kind, String format) {
        return kind.subjects(results.unfinished().keySet()).stream()
                .map(node -> format.formatted(
                        Figures.count(results.unfinished().getOrDefault(kind.counter(node), 0L), "run"), node));
    }
}
