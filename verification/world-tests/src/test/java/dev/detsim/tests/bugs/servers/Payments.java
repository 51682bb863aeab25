package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Carries out a payment once, however often it is asked for. While it is still at work, it does not know the request yet. */
class Payments implements Service {
    final Map<String, String> answers = new ConcurrentHashMap<>();
    private final AtomicInteger paid = new AtomicInteger();

    @Override
    public String answer(String request) throws Exception {
        return request.equals("paid") ? "" + paid : once(request);
    }

    String once(String request) throws InterruptedException {
        String earlier = answers.get(request);
        if (earlier != null) {
            return earlier;
        }
        String answer = pay();
        answers.put(request, answer);
        return answer;
    }

    final String pay() throws InterruptedException {
        Thread.sleep(1); // the bank takes a moment
        return "payment " + paid.incrementAndGet();
    }

    /** The first request holds back those that repeat it. */
    static final class Right extends Payments {
        @Override
        synchronized String once(String request) throws InterruptedException {
            return super.once(request);
        }
    }

    static void use(Client server) throws Exception {
        for (int payment = 1; payment <= 3; payment++) {
            pay(server, "request " + payment);
        }
        String paid = server.ask("paid");
        Crew.check(paid.equals("3"), "3 payments are asked for, " + paid + " are made");
    }

    private static void pay(Client server, String request) throws Exception {
        while (true) {
            try {
                server.ask(request, 10);
                return;
            } catch (SocketTimeoutException e) {
                // once more
            }
        }
    }
}
