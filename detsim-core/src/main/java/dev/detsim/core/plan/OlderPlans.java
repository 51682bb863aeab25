package dev.detsim.core.plan;

import dev.detsim.DeadlockError;
import dev.detsim.InvariantViolation;
import dev.detsim.StuckError;
import dev.detsim.TimeLimitError;
import dev.detsim.UncaughtError;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Upgrades the text of a plan of any earlier format, so that no other class depends on formats. Each line keeps its number, and added lines
 * come last. The older ways to locate a delay cannot be converted without a run, so they stay: see {@link Hint}.
 */
final class OlderPlans {
    private static final Pattern FORMERLY_RANDOM =
            Pattern.compile("^(processors|disks|operations|faults|switches|delays|schedule) drawn$");
    private static final Pattern HEADLINE =
            Pattern.compile("([\\w$.]*(?:[.$][A-Z]\\w*|Error|Exception|Failure))(?:: ?(.*))?");
    /** A headline leaves out the class of detsim's own errors. These are the beginnings that their messages have had. */
    private static final List<OwnError> OWN_ERRORS = List.of(new OwnError(DeadlockError.class, "deadlock: "),
            new OwnError(TimeLimitError.class, "the time limit of "),
            new OwnError(TimeLimitError.class, "the test did not finish within "),
            new OwnError(StuckError.class, "no scheduling point was reached "),
            new OwnError(StuckError.class, "a thread is stuck: "),
            new OwnError(UncaughtError.class, "uncaught exception in thread "),
            new OwnError(InvariantViolation.class, "invariant ["));

    private record OwnError(Class<?> type, String beginning) {
    }

    /** The comments before the first other line. */
    private final List<String> heading = new ArrayList<>();
    private boolean hasLines;
    private boolean hasFailure;
    private boolean inheritsOptions;
    /** Plans of the first format have no line that says so. */
    private String format = "format 1";

    private OlderPlans() {
    }

    /** Returns the lines in the current format, with single spaces. The stream is lazy, because a plan can have millions of lines. */
    static Stream<String> upgrade(String text) {
        var plan = new OlderPlans();
        return Stream.concat(text.lines().map(PlanReader::spaced).map(plan::take),
                Stream.of(plan).flatMap(OlderPlans::missingLines));
    }

    /** Returns whether the first release has written a plan. It wrote no hash, but listed every choice, and had a keyword of its own. */
    static boolean isRecorded(RunPlan plan, String text) {
        return plan.faults().isPresent() && plan.threads().switches().isPresent() && !plan.threads().speeds().isEmpty()
                && text.contains("\ndisks ") && text.contains("\nhold-ups listed");
    }

    /** Replaces former keywords. Names of tests, nodes and operations stay as they are. */
    private String take(String line) {
        hasLines |= !PlanReader.isForPeople(line);
        hasFailure |= line.startsWith("failure ");
        inheritsOptions |= line.startsWith("option others ");
        format = line.startsWith("format ") ? line : format;
        if (!hasLines && !line.isEmpty()) {
            heading.add(line);
        }
        String renamed = line.startsWith("hold-up") ? line.replaceFirst("^hold-up(s?)(?= |$)", "delay$1") : line;
        return renamed.endsWith(" drawn") ? FORMERLY_RANDOM.matcher(renamed).replaceFirst("$1 random") : renamed;
    }

    /** Format 1 does not record options. Up to format 5, a corpus plan states its failure in a comment above its trace hash. */
    private Stream<String> missingLines() {
        boolean hasHeadline =
                format.matches("format [1-5]") && !hasFailure && PlanText.hash(String.join("\n", heading)).isPresent();
        return Stream.concat(
                Stream.of("option others inherited").filter(_ -> format.equals("format 1") && !inheritsOptions),
                heading.stream().takeWhile(line -> hasHeadline && PlanText.hash(line).isEmpty())
                        .flatMap(line -> inHeadline(line).stream()).limit(1).map(failure -> "failure " + failure))
                .filter(_ -> hasLines);
    }

    private static Optional<StatedFailure> inHeadline(String comment) {
        String text = comment.substring(1).strip().replaceFirst(" …$", "");
        return OWN_ERRORS.stream().filter(own -> text.startsWith(own.beginning)).findFirst()
                .map(own -> StatedFailure.shortened(own.type.getName(), "", text))
                .or(() -> Optional.of(HEADLINE.matcher(text)).filter(Matcher::matches).map(parts -> StatedFailure
                        .shortened(parts.group(1), "", Objects.requireNonNullElse(parts.group(2), ""))));
    }
}
