package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.common.Remedy;
import dev.detsim.runner.jvm.RemoteThrowable;
import dev.detsim.runner.sweep.FailureKind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The message of a run's failure, as a headline and the lines that follow it. */
public final class FailureMessage {
    /** A headline is repeated in summaries. */
    private static final int MOST_LETTERS = 300;
    private static final int MOST_LIST_LETTERS = 70;
    private static final int MOST_LINES = 4;
    /** The summary at the start of a deadlock or time-limit message is the cause, so it is not cut. */
    private static final int MOST_SUMMARY_LINES = 18;
    private static final int MOST_FRAMES = 2;
    /** The class names of detsim's errors add nothing to their messages. */
    private static final Pattern OURS = Pattern.compile("dev\\.detsim\\.\\w+");
    /** The description of an assertion, in brackets before its message. */
    private static final Pattern NAMED = Pattern.compile(": \\[[^]]*]$");
    /** Assertion libraries put stack traces into some messages. */
    private static final Pattern FRAME = Pattern.compile("\t(at \\S+|\\.\\.\\.)\\(.*\\)");
    /** An operation of a history, with its result and its first event. */
    private static final Pattern OPERATION = Pattern.compile(" -> .* \\[\\d+\\.\\.");
    /** An unindented line that begins with a few words. */
    private static final Pattern SENTENCE = Pattern.compile("^\\p{Lu}\\p{Ll}*,?( \\p{L}+,?){2} ");

    private final RunResult run;
    private final String text;

    /** Creates the message of a failing run. */
    public FailureMessage(RunResult run) {
        this.run = run;
        text = run.failure().map(FailureMessage::text).map(Secrets::mask).orElse(
                run.tainted() ? "the test passed, but left a thread that could not be stopped" : "the test passed")
                .strip();
    }

    private static String text(Throwable thrown) {
        var type = thrown instanceof RemoteThrowable remote ? remote.type() : thrown.getClass().getName();
        var message = RemoteThrowable.messageOf(thrown);
        return message != null && OURS.matcher(type).matches() ? message : thrown.toString();
    }

    /** Returns the whole message. */
    public String text() {
        return text;
    }

    /** Returns whether the message lists the blocked threads itself. */
    public boolean listsThreads() {
        return FailureKind.DEADLOCK.ended(run) || FailureKind.TIME_LIMIT.ended(run);
    }

    /** Returns the first sentence in one line. */
    public String headline() {
        var lines = lines();
        var line = lines.stream().limit(sentence(lines)).map(String::strip).collect(Collectors.joining(" "));
        return Remedy.shortened(line, MOST_LETTERS);
    }

    /** Returns the lines after the headline for a console: a few of the message, and the innermost frames of the program. */
    public List<String> brief(OwnFrames own) {
        var lines = lines();
        var rest = lines.stream().skip(sentence(lines)).map(line -> shortened(line)).toList();
        return Stream.concat(
                (listsThreads() ? Plain.first(rest, MOST_SUMMARY_LINES) : withRemedy(rest)).stream(),
                frames(own).stream()).map(line -> "  " + line).toList();
    }

    /** Returns the lines with the innermost frames of the program; empty if the message lists the threads itself. */
    public List<String> frames(OwnFrames own) {
        return run.failure().filter(_ -> !listsThreads()).map(thrown -> Frames.brief(thrown, MOST_FRAMES, own))
                .orElse(List.of());
    }

    /** A line without sentences, such as a value, keeps its end. */
    private static String shortened(String line) {
        String sentences = Remedy.shortened(line, MOST_LETTERS);
        return sentences.endsWith(" …") ? Plain.shortened(line, MOST_LETTERS) : sentences;
    }

    /** Returns the first lines, and the sentences that end the message. */
    private static List<String> withRemedy(List<String> rest) {
        int most = Math.max(MOST_LINES, counterexample(rest));
        int remedy = (int) rest.reversed().stream().limit(Math.clamp(rest.size() - most, 0, MOST_LINES))
                .takeWhile(SENTENCE.asPredicate()).count();
        return Stream.concat(Plain.first(rest.subList(0, rest.size() - remedy), most).stream(),
                rest.subList(rest.size() - remedy, rest.size()).stream()).toList();
    }

    /** Returns the number of lines of a checker's first anomaly, any of which can hold the wrong result; 0 for other messages. */
    private static int counterexample(List<String> rest) {
        var indented = rest.stream().takeWhile(line -> line.startsWith(" ")).toList();
        return indented.stream().anyMatch(OPERATION.asPredicate()) ? indented.size() : 0;
    }

    /** Returns the number of lines that make up the first sentence. */
    private int sentence(List<String> lines) {
        int length = Math.min(1, lines.size());
        while (length < lines.size() && !listsThreads()
                && continues(lines.get(length - 1).strip(), lines.get(length).strip())) {
            length++;
        }
        return length;
    }

    private static boolean continues(String line, String next) {
        return line.endsWith(":") || NAMED.matcher(line).find() || next.startsWith("but ") || next.startsWith("to ");
    }

    /** Returns the lines that are not blank, with each list that has one element per line folded into one line. */
    private List<String> lines() {
        var lines = new ArrayList<String>();
        var list = new StringBuilder();
        text.lines().takeWhile(line -> !listsThreads() || !line.isEmpty())
                .filter(line -> !line.isBlank() && !FRAME.matcher(line).matches()).map(String::stripTrailing)
                .forEach(line -> {
                    if (line.endsWith(",") || !list.isEmpty()) {
                        list.append(list.isEmpty() ? line : " " + line.strip());
                    } else {
                        lines.add(line);
                    }
                    if (!line.endsWith(",") && !list.isEmpty()) {
                        lines.add(folded(list.toString()));
                        list.setLength(0);
                    }
                });
        if (!list.isEmpty()) {
            lines.add(folded(list.toString()));
        }
        return lines;
    }

    private static String folded(String list) {
        return list.strip().startsWith("[") || list.strip().startsWith("{") ? Plain.shortened(list, MOST_LIST_LETTERS)
                : list;
    }
}
