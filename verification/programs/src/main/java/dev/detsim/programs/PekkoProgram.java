package dev.detsim.programs;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.pattern.Patterns;

/** Pekko: actors on other machines, which are asked over Artery. */
public final class PekkoProgram implements Service {
    private static final int PORT = 25520;
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final String SQUARE = "square";

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) {
        ActorSystem system = system("server", machine.host(), PORT);
        system.actorOf(Props.create(Square.class, Square::new), SQUARE);
        return () -> stop(system);
    }

    private static ActorSystem system(String name, String host, int port) {
        Config config = ConfigFactory.parseMap(Map.of("pekko.actor.provider", "remote", "pekko.remote.artery.transport",
                "tcp", "pekko.remote.artery.canonical.hostname", host, "pekko.remote.artery.canonical.port", port));
        return ActorSystem.create(name, config.withFallback(ConfigFactory.load()));
    }

    private static void stop(ActorSystem system) {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    /** Answers a number with its square. */
    private static final class Square extends AbstractActor {
        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Long.class, number -> getSender().tell(number * number, getSelf())).build();
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(system("client", "<getHostAddress>", 0), hosts);
    }

    private record Caller(ActorSystem system, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws Exception {
            String host = Service.turn(hosts, question);
            return Patterns.ask(system.actorSelection("pekko://server@" + host + ":" + PORT + "/user/" + SQUARE),
                    question, PATIENCE).toCompletableFuture().get(2, TimeUnit.SECONDS).toString();
        }

        @Override
        public void close() {
            stop(system);
        }
    }
}
