package dev.detsim.programs.grpc;

import dev.detsim.Fault;
import dev.detsim.Node;
import dev.detsim.Sim;
import io.grpc.ManagedChannel;
import java.time.Duration;

/** An {@link EchoService} on a node, and a channel from the test to it. */
record EchoNodes(Sim sim, Node server, EchoService service, ManagedChannel channel) implements GrpcScenarios.Link {
    static final int PORT = 50051;

    static EchoNodes start(Sim sim) throws InterruptedException {
        var service = new EchoService();
        Node server = sim.node("server").main(() -> service.start(PORT).awaitTermination()).start().awaitPort(PORT,
                Duration.ofMinutes(1));
        return new EchoNodes(sim, server, service, EchoCall.channel("server", PORT).build());
    }

    @Override
    public Fault partition() {
        return sim.network().cut();
    }

    @Override
    public void reset() {
        sim.network().reset();
    }

    @Override
    public void restartServer() {
        server.restart();
    }
}
