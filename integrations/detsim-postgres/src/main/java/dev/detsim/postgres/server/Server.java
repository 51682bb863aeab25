package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A real server with a data directory of its own. The script {@code server.sh} owns both, and removes them even if the JVM is killed. */
public final class Server {
    private static final long START_SECONDS = 300;
    private static final int LOG_LINES = 10;

    private final Path directory;
    private final Process script;
    private final Set<SocketChannel> channels = ConcurrentHashMap.newKeySet();
    /** The template until the first start, before which its copy may be incomplete. */
    private Path latestFiles;

    /** Begins to copy a data directory. */
    public Server(Path template, Settings settings) throws IOException, InterruptedException {
        var workspace = Workspace.get();
        directory = workspace.newDirectory();
        latestFiles = template;
        var command =
                new ArrayList<>(List.of("sh", workspace.script().toString(), template.toString(), directory.toString(),
                        workspace.library().toString(), workspace.installation().program("postgres")));
        command.addAll(settings.options(workspace.majorVersion()));
        script = workspace.start(command);
    }

    /**
     * Starts the server, and waits until it has recovered. If it is running, it is first stopped without a checkpoint.
     *
     * @param started the simulated time, in microseconds since 1970
     */
    public Server start(long seed, long started) throws IOException {
        Settings.checkAltered(latestFiles);
        latestFiles = directory;
        String processId = command("start " + seed + " " + started);
        disconnectAll();
        if (!processId.matches("\\d+")) {
            throw new ServerException("cannot copy PostgreSQL's data directory to [" + directory + "]: " + processId
                    + ". Check the free space in java.io.tmpdir");
        }
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (!text(directory.resolve("postmaster.pid")).contains("\nready")) {
            if (!isAlive(processId) || System.nanoTime() > deadline) {
                throw new ServerException(
                        "PostgreSQL did not start. Fix the problem in its log, or select another server with "
                                + Installations.PROPERTY + ":\n" + log());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
        }
        if (!text(directory.resolve("log")).contains("detsim: lockstep is active")) {
            throw new ServerException(
                    "PostgreSQL did not load detsim's library: expected a server that is dynamically linked with glibc,"
                            + " and a java.io.tmpdir that is not mounted with noexec. Its log says:\n" + log());
        }
        return this;
    }

    /** Sends a line to the script, and returns its answer, which is empty if it has exited. */
    private String command(String line) throws IOException {
        try {
            script.getOutputStream().write((line + "\n").getBytes(UTF_8));
            script.getOutputStream().flush();
        } catch (IOException exited) {
            // Its last output says why.
        }
        String answer = script.inputReader(UTF_8).readLine();
        return answer == null ? "" : answer;
    }

    /** Until the script waits for it, a dead server remains as a zombie, which {@link ProcessHandle} takes for alive. */
    private static boolean isAlive(String processId) {
        String status = text(Path.of("/proc", processId, "stat"));
        return !status.isEmpty() && !status.contains(") Z ");
    }

    /** Returns a backend that has not started yet. This method does nothing real. */
    public Backend backend(InetAddress local, InetSocketAddress client) {
        return new Backend(this, local, client);
    }

    SocketChannel connect() throws IOException {
        var channel = SocketChannel.open(UnixDomainSocketAddress.of(directory.resolve(Workspace.SOCKET)));
        channels.add(channel);
        return channel;
    }

    void disconnect(SocketChannel channel) throws IOException {
        channels.remove(channel);
        channel.close();
    }

    private void disconnectAll() throws IOException {
        for (SocketChannel channel : channels) {
            disconnect(channel);
        }
    }

    ServerException died(IOException cause) {
        return new ServerException(
                "a process of PostgreSQL has died outside the simulation's control. Check whether the machine ran out"
                        + " of memory or disk space, or whether an extension crashed. The end of the server's log:\n"
                        + log(),
                cause);
    }

    private String log() {
        List<String> lines = text(directory.resolve("log")).lines().toList();
        return lines.stream().skip(Math.max(0, lines.size() - LOG_LINES)).map(line -> "  " + line)
                .collect(Collectors.joining("\n"));
    }

    private static String text(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException absent) {
            return "";
        }
    }

    /** Shuts the server down cleanly. No backend may be alive. */
    public Server stop() throws IOException {
        if (!command("stop").equals("0")) {
            throw new ServerException("PostgreSQL did not shut down cleanly. Fix the problem in its log:\n" + log());
        }
        return this;
    }

    /** Shuts the server down cleanly, and returns its data directory, which stays until the JVM ends. No backend may be alive. */
    public Path keep() throws IOException, InterruptedException {
        stop();
        command("keep");
        script.waitFor();
        return directory;
    }

    /** Stops the server, and deletes its directory. */
    public void close() throws IOException, InterruptedException {
        try {
            script.getOutputStream().close();
        } catch (IOException exited) {
            // A command could not be flushed, and that error has been reported.
        }
        disconnectAll();
        script.waitFor();
        script.getInputStream().close();
    }
}
