package dev.detsim.servers;

import static java.util.Objects.requireNonNull;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.servers.process.Installations;
import dev.detsim.servers.process.ServerBuilds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Runs an installed, unmodified Linux program as a node of a simulation:
 *
 * <pre>{@code
 * Node cache = NativeServer.command("memcached", "-p", "11211").start(sim, "cache", 11211);
 * sim.faults(Faults.swarm(), List.of(cache));
 * }</pre>
 *
 * <p>The program's clocks, random bytes and thread order come from the seed. Its TCP connections and host names are the simulation's. It can
 * write only to its working directory, which survives a restart and is deleted when the run ends. That directory is on the real disk, so
 * disk faults do not affect it. An unknown system call, a real network address or a write elsewhere fails the run.
 *
 * <p>{@link Node#stop} sends SIGTERM. If the program ends with an error, even during a stop, its node throws a {@link NativeServerException}.
 * This class needs Linux 5.6 or later on x86-64. Its instances are immutable.
 */
public final class NativeServer {
    private static final int HIGHEST_PORT = 65_535;

    private final List<String> command;
    private final Directory directory;

    private NativeServer(List<String> command, Directory directory) {
        this.command = command;
        this.directory = directory;
    }

    /**
     * Describes a server by its command line. The server must stay in the foreground.
     *
     * @param program a path, or a name to find through the option {@code detsim.servers} or on the {@code PATH}
     */
    public static NativeServer command(String program, String... arguments) {
        return new NativeServer(words(program, arguments), new Directory(new TreeMap<>(), new TreeMap<>(), List.of()));
    }

    private static List<String> words(String program, String... arguments) {
        List<String> words = Stream.concat(Stream.of(program), Stream.of(arguments)).toList();
        if (words.contains(null) || program.isBlank()) {
            throw new IllegalArgumentException("the command is " + words + ": expected a program and its arguments");
        }
        return words;
    }

    /** Returns a copy whose working directory starts with this file, in UTF-8. The path is relative to that directory. */
    public NativeServer file(String path, String text) {
        if (path == null || Stream.of(path.split("/", -1)).anyMatch(name -> name.isEmpty() || name.equals(".."))) {
            throw new IllegalArgumentException(
                    "the file is [" + path + "]: expected a relative path within the server's"
                            + " directory, such as conf/server.conf");
        }
        return new NativeServer(command,
                new Directory(with(directory.files(), path, text), directory.variables(), directory.setUp()));
    }

    /** Returns a copy with this environment variable. The server inherits none from the JVM or the node. */
    public NativeServer variable(String name, String value) {
        if (name == null || !name.matches("[\\w.-]+")) {
            throw new IllegalArgumentException("the variable is [" + name + "]: expected a name such as LANG");
        }
        return new NativeServer(command,
                new Directory(directory.files(), with(directory.variables(), name, value), directory.setUp()));
    }

    private static SortedMap<String, String> with(SortedMap<String, String> map, String key, String value) {
        var copy = new TreeMap<>(map);
        copy.put(key, requireNonNull(value, () -> "the value of [" + key + "] is [null]: expected a text"));
        return copy;
    }

    /**
     * Returns a copy with one more command that prepares the working directory, such as one that creates a database. These commands run
     * once in each JVM for each distinct set of files and variables, and every node starts with a copy of their result.
     */
    public NativeServer setUp(String program, String... arguments) {
        var commands = new ArrayList<>(directory.setUp());
        commands.add(words(program, arguments));
        return new NativeServer(command, new Directory(directory.files(), directory.variables(), commands));
    }

    /** Returns a copy with a container's init scripts. Call it last. */
    NativeServer with(Directory.Scripts scripts) {
        return new NativeServer(command,
                new Directory(directory.files(), directory.variables(), directory.setUp(), Optional.of(scripts)));
    }

    /**
     * Starts the server on a new node, and returns that node when it listens on a TCP port.
     *
     * @throws NativeServerException if the program is missing, exits, or does not listen within two minutes of virtual time
     */
    public Node start(Sim sim, String name, int port) throws InterruptedException {
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException("the port is [" + port + "]: expected 1 to " + HIGHEST_PORT);
        }
        List<String> resolved = Directory.resolve(sim, command);
        return install(sim, sim.node(name), resolved).start(port);
    }

    /**
     * Makes the server the program of a node, and returns that node without starting it. Use this for servers that must know each other's
     * names when they start.
     *
     * @throws NativeServerException if the program is missing, or its set-up fails
     */
    public Node installOn(Sim sim, Node node) {
        install(sim, node, Directory.resolve(sim, command));
        return node;
    }

    private ServerNode install(Sim sim, Node node, List<String> resolved) {
        WorldAccess world = WorldAccess.of(sim);
        world.usesRealFiles(node);
        String build = Outside.get(sim, () -> Installations.buildOf(Path.of(resolved.get(0))));
        world.addToHash(build.hashCode());
        if (!Outside.get(sim, () -> ServerBuilds.ofThisMachine().contains(build))) {
            world.warn("the fingerprint does not cover the server " + build + ". To add it, set -D"
                    + Installations.PROPERTY + "=" + resolved.get(0));
        }
        return new ServerNode(sim, node, directory.createFor(sim, node), resolved, directory.variables());
    }
}
