package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** The results of futures are listed as they come, and taken for those of the requests in their order. */
final class OrderOfCompletion {
    private static final List<String> REQUESTS = List.of("one", "two");

    private OrderOfCompletion() {
    }

    static void wrong() {
        var answers = new CopyOnWriteArrayList<String>();
        CompletableFuture.allOf(futures().stream().map(future -> future.thenAccept(answers::add))
                .toArray(CompletableFuture<?>[]::new)).join();
        check(answers);
    }

    static void right() {
        check(futures().stream().map(CompletableFuture::join).toList());
    }

    private static List<CompletableFuture<String>> futures() {
        return REQUESTS.stream().map(request -> CompletableFuture.supplyAsync(() -> request)).toList();
    }

    private static void check(List<String> answers) {
        Crew.check(answers.equals(REQUESTS), "the answer to another request");
    }
}
