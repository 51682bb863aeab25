package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.servers.common.TemplateCache;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.Tracer;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Describes what a server's directory holds at its first start.
 *
 * @param files     the texts of files, by their relative paths
 * @param variables the environment of the server and of its set-up
 * @param setUp     the commands that run after the files are written
 * @param scripts   what runs after those, at about the time of the run
 */
record Directory(SortedMap<String, String> files, SortedMap<String, String> variables, List<List<String>> setUp,
        Optional<Scripts> scripts) {
    private static final TemplateCache<Template> TEMPLATES = new TemplateCache<>("the server's set-up");
    private static final long ERA_SECONDS = Duration.ofDays(8 * 365).toSeconds();
    /** Allows for a node whose clock is behind. */
    private static final Duration MIN_AGE = Duration.ofDays(31);

    /** A set-up may create certificates, which MySQL makes valid for ten years. It therefore runs at the start of the run's era. */
    private record Template(Directory directory, Instant date) {
    }

    /**
     * A container's init scripts.
     *
     * @param files their bytes by their relative paths, as ISO 8859-1
     */
    record Scripts(SortedMap<String, String> files, List<String> command) {
    }

    Directory(SortedMap<String, String> files, SortedMap<String, String> variables, List<List<String>> setUp) {
        this(files, variables, setUp, Optional.empty());
    }

    /** Creates the real directory of a node, which is deleted when the run ends. */
    Tracer createFor(Sim sim, Node node) {
        Tracer tracer = emptyFor(sim, node);
        Instant era = Instant.ofEpochSecond(Instant.now().minus(MIN_AGE).getEpochSecond() / ERA_SECONDS * ERA_SECONDS);
        Optional<Instant> recent = scripts.map(any -> TemplateCache.recentTime());
        Outside.run(sim, () -> {
            if (setUp.isEmpty()) {
                write(tracer, files, UTF_8);
            } else {
                Path base = TEMPLATES.get(new Template(new Directory(files, variables, setUp), era),
                        own -> runSetUp(own, era));
                tracer.copyFrom(recent.isEmpty() ? base
                        : TEMPLATES.get(new Template(this, recent.get()), own -> runScripts(own, base, recent.get())));
            }
        });
        return tracer;
    }

    private static Tracer emptyFor(Sim sim, Node node) {
        String address = node.address().getHostAddress();
        Tracer tracer = Outside.get(sim, () -> new Tracer(node.name(), address));
        sim.onEnd(tracer::close);
        return tracer;
    }

    private static void write(Tracer tracer, SortedMap<String, String> texts, Charset charset) throws IOException {
        for (var file : texts.entrySet()) {
            tracer.write(file.getKey(), file.getValue().getBytes(charset));
        }
    }

    private Path runSetUp(Sim sim, Instant date) throws InterruptedException {
        Node node = nodeAt(sim, date);
        return run(sim, node, new Directory(files, variables, List.of()).createFor(sim, node), setUp);
    }

    private Path runScripts(Sim sim, Path base, Instant date) throws InterruptedException {
        Node node = nodeAt(sim, date);
        Tracer tracer = emptyFor(sim, node);
        Outside.run(sim, () -> {
            tracer.copyFrom(base);
            write(tracer, scripts.orElseThrow().files(), ISO_8859_1);
        });
        return run(sim, node, tracer, List.of(scripts.orElseThrow().command()));
    }

    private static Node nodeAt(Sim sim, Instant date) {
        return sim.node("set-up").clock(Duration.between(Instant.now(), date), 0);
    }

    private Path run(Sim sim, Node node, Tracer tracer, List<List<String>> commands) throws InterruptedException {
        for (List<String> command : commands) {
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
