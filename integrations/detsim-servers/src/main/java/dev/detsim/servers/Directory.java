package dev.detsim.servers;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.common.TemplateCache;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Tracer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/**
 * Describes what a server's directory holds at its first start.
 *
 * @param files     the texts of files, by their relative paths
 * @param variables the environment of the server and of its set-up
 * @param setUp     the commands that run after the files are written
 */
record Directory(SortedMap<String, String> files, SortedMap<String, String> variables, List<List<String>> setUp) {
    private static final TemplateCache<Template> TEMPLATES = new TemplateCache<>("the server's set-up");
    private static final long ERA_SECONDS = Duration.ofDays(8 * 365).toSeconds();
    /** Allows for a node whose clock is behind. */
    private static final Duration MIN_AGE = Duration.ofDays(31);

    /** A set-up may create certificates, which MySQL makes valid for ten years. It therefore runs at the start of the run's era. */
    private record Template(Directory directory, Instant date) {
    }

    /** Creates the real directory of a node, which is deleted when the run ends. */
    Tracer createFor(Sim sim, Node node) {
        String address = node.address().getHostAddress();
        Tracer tracer = Outside.get(sim, () -> new Tracer(node.name(), address));
        sim.onEnd(tracer::close);
        Instant era = Instant.ofEpochSecond(Instant.now().minus(MIN_AGE).getEpochSecond() / ERA_SECONDS * ERA_SECONDS);
        Outside.run(sim, () -> {
            if (setUp.isEmpty()) {
                for (var file : files.entrySet()) {
                    tracer.write(file.getKey(), file.getValue());
                }
            } else {
                tracer.copyFrom(TEMPLATES.get(new Template(this, era), own -> runSetUp(own, era)));
            }
        });
        return tracer;
    }

    private Path runSetUp(Sim sim, Instant date) throws InterruptedException {
        Node node = sim.node("set-up").clock(Duration.between(Instant.now(), date), 0);
        Tracer tracer = new Directory(files, variables, List.of()).createFor(sim, node);
        for (List<String> command : setUp) {
            new ServerNode(sim, node, tracer, resolve(sim, command), variables).runToEnd();
        }
        return Outside.get(sim, tracer::saveTemplate);
    }

    /** Returns a command with the absolute path of its program. */
    static List<String> resolve(Sim sim, List<String> command) {
        var resolved = new ArrayList<>(command);
        resolved.set(0, Outside.get(sim, () -> Installations.ofThisMachine().find(command.get(0)).toString()));
        return resolved;
    }
}
