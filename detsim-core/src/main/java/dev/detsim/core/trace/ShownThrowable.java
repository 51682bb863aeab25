package dev.detsim.core.trace;

import dev.detsim.core.secret.Secrets;
import dev.detsim.core.trace.ExceptionGraph.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prepares an exception for a test framework or a report. Its texts lose their secrets. A very long chain loses its middle, because
 * {@code printStackTrace} and the build tools walk it recursively.
 */
public final class ShownThrowable {
    /** Number of levels that are kept at the top of a chain, and at its root. */
    private static final int KEPT_LEVELS = 50;

    private final List<Node> nodes;
    private final UnaryOperator<String> clean;
    private final List<Copy> copies = new ArrayList<>();
    private boolean isChanged;

    /** The copy of an exception. If that is omitted, it is the copy of the next one that is not, which is {@code omitted} levels further down. */
    private record Copy(Throwable thrown, int height, int omitted) {
    }

    private ShownThrowable(Throwable thrown, UnaryOperator<String> clean) {
        nodes = ExceptionGraph.of(thrown);
        this.clean = clean;
    }

    /** Returns the exception itself if it can be shown as it is. Otherwise returns a copy, which is an {@link AssertionError} if the original is one. */
    public static Throwable of(Throwable thrown) {
        return of(thrown, Secrets::mask);
    }

    /** Does the same with a function that masks a text, and changes it in further ways. */
    public static Throwable of(Throwable thrown, UnaryOperator<String> clean) {
        var shown = new ShownThrowable(thrown, clean);
        int[] depths = shown.depths();
        for (int index = 0; index < depths.length; index++) {
            shown.copies.add(shown.copy(shown.nodes.get(index), depths[index]));
        }
        return shown.isChanged ? shown.copies.getLast().thrown : thrown;
    }

    /** Returns the length of the longest path from the outermost exception to each node. */
    private int[] depths() {
        int[] depths = new int[nodes.size()];
        for (int index = nodes.size() - 1; index >= 0; index--) {
            for (int inner : inner(nodes.get(index))) {
                depths[inner] = Math.max(depths[inner], depths[index] + 1);
            }
        }
        return depths;
    }

    private static List<Integer> inner(Node node) {
        return Stream.concat(Stream.of(node.cause()).filter(cause -> cause != ExceptionGraph.NONE),
                node.suppressed().stream()).toList();
    }

    private Copy copy(Node node, int depth) {
        int height = inner(node).stream().mapToInt(inner -> copies.get(inner).height + 1).max().orElse(0);
        if (depth >= KEPT_LEVELS && height >= KEPT_LEVELS) {
            isChanged = true;
            Copy next = copies.get(inner(node).getFirst());
            return new Copy(next.thrown, height, next.omitted + 1);
        }
        Throwable copy = withTexts(node.thrown(), node.cause() == ExceptionGraph.NONE ? null : linkTo(node.cause()));
        copy.setStackTrace(node.thrown().getStackTrace());
        node.suppressed().forEach(suppressed -> copy.addSuppressed(linkTo(suppressed)));
        return new Copy(copy, height, 0);
    }

    private Throwable withTexts(Throwable original, @Nullable Throwable cause) {
        String text = String.valueOf(original.toString());
        String message = original.getMessage();
        String shownText = clean.apply(text);
        String shownMessage = message == null ? null : clean.apply(message);
        isChanged |= !shownText.equals(text) || !Objects.equals(shownMessage, message);
        return original instanceof AssertionError ? new ShownAssertion(shownText, shownMessage, cause)
                : new ShownException(shownText, shownMessage, cause);
    }

    private Throwable linkTo(int index) {
        Copy copy = copies.get(index);
        if (copy.omitted == 0) {
            return copy.thrown;
        }
        String text = "[" + copy.omitted + " nested exceptions omitted]";
        var gap = new ShownException(text, text, copy.thrown);
        gap.setStackTrace(new StackTraceElement[0]);
        return gap;
    }

    @SuppressWarnings("OverrideThrowableToString") // The text must begin with the class of the original.
    private static final class ShownAssertion extends AssertionError {
        private static final long serialVersionUID = 1L;
        private final String text;

        ShownAssertion(String text, @Nullable String message, @Nullable Throwable cause) {
            super(message, cause);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @SuppressWarnings("OverrideThrowableToString") // The text must begin with the class of the original.
    private static final class ShownException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final String text;

        ShownException(String text, @Nullable String message, @Nullable Throwable cause) {
            super(message, cause);
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
