package dev.detsim.tests.workload;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import java.util.List;
import java.util.concurrent.Callable;

/** A node that runs requests one at a time, with latency. Its data live in the test, so they survive kills. */
final class Server {
    final Node node;

    Server(Sim sim) {
        node = sim.node("server").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
    }

    /** Returns a server that is killed and paused at random. */
    static Server faulty(Sim sim) {
        var server = new Server(sim);
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PAUSE), List.of(server.node));
        return server;
    }

    /** Runs a request. It throws if the node is down before or after the request has taken effect. */
    <T> T call(Callable<T> request) throws Exception {
        node.call(() -> {
            Thread.sleep(5);
            return true;
        });
        T result;
        synchronized (this) {
            result = request.call();
        }
        return node.call(() -> {
            Thread.sleep(5);
            return result;
        });
    }
}
