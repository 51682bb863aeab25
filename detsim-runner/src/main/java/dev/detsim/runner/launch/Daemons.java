package dev.detsim.runner.launch;

import dev.detsim.runner.names.OptionValues;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds or starts a daemon: a {@link ChildJvm} that serves later builds too. If anything about that fails, the caller starts a child JVM of its
 * own, which also reports any error in the JVM's options.
 */
public final class Daemons {
    /** The option that turns daemons off or stops them. */
    static final String OPTION = "detsim.daemon";
    /** The time after which an idle daemon ends. */
    public static final Duration IDLE_TIME = Duration.ofMinutes(10);
    /** A daemon that does not answer in this time has been suspended. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration START_POLL = Duration.ofMillis(20);
    private static final String MAIN = "dev.detsim.runner.daemon.DaemonMain";

    private final DaemonDirectory directory;
    private final ChildJvm child;
    private final HostMessage.Hello hello;

    private Daemons(DaemonDirectory directory, ChildJvm child, HostMessage.Hello hello) {
        this.directory = directory;
        this.child = child;
        this.hello = hello;
    }

    /** Returns the daemons that could do the work of a child JVM; empty if this build must not use one. */
    static Optional<Daemons> inPlaceOf(ChildJvm child, OptionValues options, Map<String, String> properties) {
        var environment = System.getenv();
        if (!areOn(options) || !child.canOutliveBuild()) {
            return Optional.empty();
        }
        var hello = new HostMessage.Hello(DaemonKey.of(child.untuned(), properties, environment), properties,
                Map.copyOf(environment), ProcessHandle.current().pid());
        return DaemonDirectory.of(environment).map(directory -> new Daemons(directory, child, hello));
    }

    /** Returns whether the options and the environment allow a daemon. */
    static boolean areOn(OptionValues options) {
        return !ContinuousIntegration.isOn(System.getenv()) && (options.get(OPTION).isEmpty() || options.isOn(OPTION));
    }

    /** Ends the user's idle daemons if the options ask for that. */
    public static void stopIfAsked(OptionValues options) {
        if (options.get(OPTION).filter("stop"::equalsIgnoreCase).isPresent()) {
            int stopped = DaemonDirectory.of(System.getenv()).map(directory -> directory.keepOnly(0)).orElse(0);
            if (stopped > 0) {
                say("detsim: stopped " + stopped + (stopped == 1 ? " daemon" : " daemons"));
            }
        }
    }

    /**
     * Connects to an idle daemon, or else to a new one.
     *
     * @param takesAnyTuning whether the work is too short to need a certain compiler or the race detector
     */
    Optional<Connection> connect(boolean takesAnyTuning, String workFile) throws InterruptedException {
        String key = hello.key().checksum();
        String name = key + "-" + Integer.toHexString(child.tuning().hashCode());
        for (var socket : directory.idle()) {
            if (socket.getFileName().toString().startsWith((takesAnyTuning ? key : name) + "-")) {
                var connection = greet(socket, Optional.empty());
                if (connection.isPresent()) {
                    say("detsim: running in the daemon " + DaemonDirectory.pid(socket));
                    return connection;
                }
                socket.toFile().delete();
            }
        }
        try {
            return start(key, name, workFile);
        } catch (IOException noRoom) {
            return Optional.empty();
        }
    }

    private Optional<Connection> start(String key, String name, String workFile)
            throws IOException, InterruptedException {
        var log = directory.path().resolve("new-" + ProcessHandle.current().pid());
        var process = child.launch(DaemonKey.withoutOptionsOfBuild(child.untuned()),
                List.of(MAIN, workFile, directory.path().toString(), name),
                builder -> builder.redirectInput(new File("/dev/null"))
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile())));
        Optional<Connection> connection = Optional.empty();
        try {
            Files.move(log, directory.log(process.pid()), StandardCopyOption.REPLACE_EXISTING);
            var socket = directory.firstSocket(process.pid());
            while (connection.isEmpty() && !process.waitFor(START_POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                connection = Files.exists(socket) ? greet(socket, Optional.of(process)) : connection;
            }
        } finally {
            if (connection.isEmpty()) {
                process.destroyForcibly();
                directory.log(process.pid()).toFile().delete();
            }
        }
        if (connection.isPresent()) {
            say("detsim: started the daemon %d, which ends after %d idle minutes or with -D%s=stop%s"
                    .formatted(process.pid(), IDLE_TIME.toMinutes(), OPTION, takeLastEnd(key)));
        }
        return connection;
    }

    private String takeLastEnd(String key) {
        var file = directory.lastEnd(key);
        try {
            String reason = Files.readString(file);
            Files.delete(file);
            return "; the last one ended because " + reason;
        } catch (IOException none) {
            return "";
        }
    }

    /** Returns empty if the daemon has died, serves another build, or has ended because the class path has changed. */
    private Optional<Connection> greet(Path socket, Optional<Process> started) throws InterruptedException {
        try {
            long pid = DaemonDirectory.pid(socket);
            var streams = DaemonSocket.connect(socket);
            try {
                var log = new DaemonLog(directory.log(pid));
                var connection = new Connection(streams.responses(), streams.requests(),
                        () -> ChildJvm.describeEnd("the daemon " + pid + " that runs simulations", started) + log.last());
                if (connection.isAnswered(hello, started.isPresent() ? IDLE_TIME : ANSWER_TIMEOUT)) {
                    connection.whileWaiting(log::printNew);
                    ChildJvm.endWithBuild(connection, Optional.empty());
                    return Optional.of(connection);
                }
            } catch (IOException noLog) {
                // The daemon is ending.
            }
            streams.channel().close();
        } catch (IOException notListening) {
            // It was killed, or another build has just taken it.
        }
        return Optional.empty();
    }

    private static void say(String line) {
        System.err.println(line);
        GradleWorker.show(line);
    }
}
