package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Two answers to one question: who finds it unanswered has not yet answered it. */
final class CompletedTwice {
    private final CompletableFuture<String> answer = new CompletableFuture<>();
    private final AtomicInteger paid = new AtomicInteger();

    static void wrong() throws Exception {
        var question = new CompletedTwice();
        Crew.run(() -> question.askFirst("a"), () -> question.askFirst("b"));
        Crew.check(question.paid.get() == 1, "two answers are paid for");
    }

    static void right() throws Exception {
        var question = new CompletedTwice();
        Crew.run(() -> question.complete("a"), () -> question.complete("b"));
        Crew.check(question.paid.get() == 1, "two answers are paid for");
    }

    private void askFirst(String text) {
        if (!answer.isDone()) {
            answer.complete(text);
            paid.incrementAndGet();
        }
    }

    private void complete(String text) {
        if (answer.complete(text)) {
            paid.incrementAndGet();
        }
    }
}
