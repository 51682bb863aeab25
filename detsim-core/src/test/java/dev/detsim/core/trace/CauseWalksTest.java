package dev.detsim.core.trace;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The walks over causes and suppressed exceptions, on chains that are too long for recursion. */
class CauseWalksTest {
    private static final int LONG = 30_000;

    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    private static final class Link extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private @Nullable Throwable next;
        private int visits;

        Link(String message) {
            super(message, null, true, false);
        }

        @Override
        public @Nullable Throwable getCause() {
            visits++;
            return next;
        }
    }

    private static List<Link> chain(int length) {
        var links = IntStream.range(0, length).mapToObj(index -> new Link("link " + index)).toList();
        IntStream.range(1, length).forEach(index -> links.get(index - 1).next = links.get(index));
        return links;
    }

    @Test
    void everyCycleEndsTheWalkAfterEachExceptionOnce() {
        for (int length = 1; length < 20; length++) {
            for (int entry = 0; entry < length; entry++) {
                var links = chain(length);
                links.getLast().next = links.get(entry);
                assertThat(CauseChain.of(links.getFirst()).toList()).isEqualTo(links);
                assertThat(CauseChain.first(links.getFirst(), 7).toList())
                        .isEqualTo(links.subList(0, Math.min(7, length)));
                assertThat(ExceptionGraph.of(links.getFirst()).stream().map(ExceptionGraph.Node::thrown).toList())
                        .isEqualTo(links.reversed());
            }
        }
    }

    @Test
    void aLongChainKeepsItsRootAndItsBeginningIsCheap() {
        var links = chain(LONG);
        assertThat(CauseChain.first(links.getFirst(), 5)).hasSize(5);
        assertThat(links.get(100).visits).isZero();
        assertThat(CauseChain.root(links.getFirst())).isSameAs(links.getLast());
    }

    @Test
    void exceptionsThatSuppressEachOtherAppearOnce() {
        var links = chain(2);
        var other = new Link("other");
        links.getLast().addSuppressed(other);
        other.addSuppressed(links.getFirst());
        other.next = links.getLast();
        assertThat(CauseChain.withSuppressed(links.getFirst())).containsExactly(links.get(0), links.get(1), other);
        assertThat(ExceptionGraph.of(links.getFirst())).hasSize(3);
    }

    @Test
    void aLongChainIsShownWithoutItsMiddle() {
        var nested = IntStream.range(0, LONG).mapToObj(index -> new Link("link " + index)).toList();
        IntStream.range(1, LONG).forEach(index -> nested.get(index - 1).addSuppressed(nested.get(index)));
        assertThat(CauseChain.withSuppressed(nested.getFirst()).count()).isEqualTo(LONG);
        for (var first : List.of(chain(LONG).getFirst(), nested.getFirst())) {
            assertThat(printed(ShownThrowable.of(first)))
                    .contains("link 0", "link 49", "[29900 nested exceptions omitted]",
                            "link 29950", "link 29999")
                    .hasLineCount(101);
        }
    }

    @Test
    void onlyAnExceptionWithASecretIsCopied() {
        var harmless = new AssertionError("token=3", new Link("inner"));
        assertThat(ShownThrowable.of(harmless)).isSameAs(harmless);
        harmless.addSuppressed(new Link("password=un7known"));
        assertThat(ShownThrowable.of(harmless)).isInstanceOf(AssertionError.class);
        assertThat(printed(ShownThrowable.of(harmless))).contains("token=3", "inner", "password=***")
                .doesNotContain("un7known");
    }

    private static String printed(Throwable thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return text.toString();
    }
}
