package dev.detsim.servers.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.servers.common.FileTrees;
import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The real side of one node: its directory, and the tracer process that runs its server. All methods run outside the simulation. */
public final class Tracer {
    /** The path of a server's directory, as the server sees it. */
    public static final String HOME = "/detsim-server";

    private final Workspace workspace = Workspace.get();
    private final Path root = workspace.newDirectory();
    private final Path home = root.resolve("home");
    private final String name;
    private final String address;
    /** Another thread stops it if the world is stuck. */
    private volatile @Nullable Process process;

    /** Creates an empty directory for the node with this name and address. */
    public Tracer(String name, String address) throws IOException, InterruptedException {
        this.name = name;
        this.address = address;
        Workspace.createDirectory(home);
    }

    /** Adds a file to the server's directory. */
    public void write(String path, byte[] content) throws IOException {
        Workspace.write(home.resolve(path), content);
    }

    /** Fills the server's directory from a template. The files of databases consist mostly of zeros, which cp skips. */
    public void copyFrom(Path template) throws IOException, InterruptedException {
        copy(template, home);
    }

    /** Returns a copy of the server's directory that stays until the JVM ends. */
    public Path saveTemplate() throws IOException, InterruptedException {
        Path template = workspace.newDirectory();
        copy(home, template);
        return template;
    }

    private static void copy(Path from, Path to) throws IOException, InterruptedException {
        Process cp = new ProcessBuilder("cp", "-aT", "--sparse=always", from.toString(), to.toString())
                .redirectErrorStream(true).start();
        String output = Programs.output(cp);
        if (cp.exitValue() != 0) {
            throw new IOException(output.strip());
        }
    }

    /** Kills the previous server, and prepares the next one. It runs only during a {@link #step}. */
    public void start(long seed, List<String> command, Map<String, String> variables)
            throws IOException, InterruptedException {
        stop();
        var environment = new TreeMap<>(Map.of("HOME", HOME, "TMPDIR", HOME, "USER", "user", "TZ", "UTC", "LD_PRELOAD",
                Workspace.LIBRARY, "PATH", Path.of(command.get(0)).getParent() + ":/usr/bin:/bin"));
        environment.putAll(variables);
        var words = new ArrayList<>(List.of(workspace.tracer().toString(), Long.toString(seed), name, address,
                workspace.machine().toString()));
        environment.forEach((key, value) -> words.add(key + "=" + value));
        words.addAll(command);
        var builder = new ProcessBuilder(words).directory(root.toFile());
        builder.environment().clear();
        process = builder.start();
    }

    /** Sends frames that end with a step, and returns the answers. The last answer is a step or a refusal. */
    public List<Frame> step(List<Frame> input) throws IOException, InterruptedException {
        Process running = requireNonNull(process);
        try {
            for (Frame frame : input) {
                frame.write(running.getOutputStream());
            }
            running.getOutputStream().flush();
        } catch (IOException ended) {
            // Its output has the reason.
        }
        try {
            return answers(running.getInputStream());
        } catch (EOFException e) {
            throw new ServerException(
                    "the tracer of the node [" + name + "] has ended with the status [" + running.waitFor()
                            + "]. Unless the system has killed it, report this as a bug in detsim. "
                            + new String(running.getErrorStream().readAllBytes(), UTF_8),
                    e);
        }
    }

    private static List<Frame> answers(InputStream in) throws IOException {
        var frames = new ArrayList<Frame>();
        Frame frame;
        do {
            frame = Frame.read(in);
            frames.add(frame);
        } while (frame.kind() != Frame.Kind.STEP && frame.kind() != Frame.Kind.REFUSAL);
        return frames;
    }

    /** At the end of its input, the tracer kills its processes and waits for them. */
    private void stop() throws IOException, InterruptedException {
        Process running = process;
        process = null;
        if (running != null) {
            try {
                running.getOutputStream().close();
            } catch (IOException ended) {
                // It has not read its last frames.
            }
            Programs.output(running);
            running.getErrorStream().close();
        }
    }

    /** Kills the server, and deletes its directory. */
    public void close() throws IOException, InterruptedException {
        stop();
        FileTrees.delete(root);
    }
}
