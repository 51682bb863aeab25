package dev.detsim.runner.plan;

import dev.detsim.core.plan.EditedText;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.common.Subject;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The lines of a plan file that select its test. Reading them takes little memory, whatever the size of the file.
 *
 * @param test     the name in the line {@code test}; empty if the plan is for every test
 * @param overload the {@link Subject#id} in the comment that tells overloaded methods apart
 */
record PlanHead(Path file, Optional<String> test, Optional<String> overload) {
    /** Number of characters in which the comment is looked for. Only a plan without a line {@code test} among them is read further. */
    private static final int HEAD = 1 << 16;
    private static final Pattern TEST = Pattern.compile("(?m)^\\uFEFF?\\h*test\\h+(.+)$");
    private static final Pattern OVERLOAD = Pattern.compile("(?m)^\\uFEFF?# overload (.+)$");
    private static final Pattern ANY_PLAN = Pattern.compile("(?m)^\\uFEFF?\\h*(seed|format)\\h+-?\\d+\\h*$");

    /** Reads a file leniently. Errors in it are reported by the test that runs it. */
    static PlanHead read(Path file) {
        try (var text = EditedText.open(file)) {
            var head = lines(text);
            var test = find(TEST, head);
            for (var part = head; test.isEmpty() && !part.isEmpty(); test = find(TEST, part)) {
                part = lines(text);
            }
            return new PlanHead(file, test.map(PlanText::test), find(OVERLOAD, head));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "detsim.corpus: cannot read the plan [%s]; check its permissions".formatted(file), e);
        }
    }

    /** Returns whether a file of any name begins like a plan. */
    static boolean isPlan(Path file) {
        try (var text = EditedText.open(file)) {
            return ANY_PLAN.matcher(lines(text)).find();
        } catch (IOException unreadable) {
            return false;
        }
    }

    /** Returns whether the plan runs for a test. */
    boolean isFor(Subject subject) {
        return (!subject.isOverloaded() || overload.stream().allMatch(subject.id()::equals))
                && test.stream().allMatch(PlanText.test(subject.qualified())::equals);
    }

    /** Reads the next {@link #HEAD} characters, and the rest of their last line unless that is longer still. */
    private static String lines(Reader text) throws IOException {
        var part = new char[2 * HEAD];
        int length = 0;
        for (int next = text.read(); next >= 0; next = text.read()) {
            part[length++] = (char) next;
            if (length == part.length || length >= HEAD && next == '\n') {
                break;
            }
        }
        return new String(part, 0, length);
    }

    private static Optional<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(line -> line.group(1).strip());
    }
}
