package dev.detsim.runner.jvm.launch;

import dev.detsim.runner.common.plugin.DaemonRules;
import dev.detsim.runner.common.plugin.Jacoco;
import dev.detsim.runner.common.plugin.JvmTuning;
import dev.detsim.runner.common.plugin.OptionValues;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Finds or starts a daemon: a {@link ChildJvm} that serves later builds too. If anything about that fails, the caller starts a child JVM of its
 * own, which also reports any error in the JVM's options.
 */
public final class Daemons {
    private static final String OPTION = DaemonRules.OPTION;
    /** The time after which an idle daemon ends. */
    public static final Duration IDLE_TIME = Duration.ofMinutes(10);
    /** A daemon that does not answer in this time has been suspended. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration START_POLL = Duration.ofMillis(20);
    /** By default, the first full collections return no memory to the system. */
    private static final String SHRINKS_AT_ONCE = "-XX:-ShrinkHeapInSteps";
    private static final String MAIN = "dev.detsim.runner.jvm.daemon.DaemonMain";

    private final DaemonDirectory directory;
    private final ChildJvm child;
    private final Work work;
    private final String key;
    private final HostMessage.Hello hello;
    /** Says why an idle daemon has not served this build. */
    private String outdated = "";

    private Daemons(DaemonDirectory directory, ChildJvm child, Work work) throws IOException {
        this.directory = directory;
        this.child = child;
        this.work = work;
        var properties = JvmArguments.inheritedProperties(System.getProperties());
        var settings = DaemonKey.of(child.untuned(), properties, System.getenv()).with(ProcessState.inherited());
        key = settings.checksum();
        hello = new HostMessage.Hello(settings, properties, new HashMap<>(System.getenv()),
                ProcessHandle.current().pid(), ProcessState.umask(directory.path()),
                directory.note(Integer.toHexString((key + work.tests()).hashCode())).toString());
    }

    /** Connects to a daemon that does the work of a child JVM; empty if this build cannot have one. */
    static Optional<Connection> connect(ChildJvm child, Work work) throws InterruptedException {
        if (!areOn(work.options())) {
            return Optional.empty();
        }
        var argument = child.argumentOfOneBuild();
        if (argument.isPresent()) {
            return refuse("their JVM has the option [" + argument.get() + "]");
        }
        var directory = DaemonDirectory.of(System.getenv());
        try {
            return directory.isPresent() ? new Daemons(directory.get(), child, work).connect()
                    : refuse(
                            "its socket needs a directory with a short path that only you can enter. Set XDG_RUNTIME_DIR to one");
        } catch (IOException e) {
            return refuse("it could not be started: " + e.getMessage());
        }
    }

    private static Optional<Connection> refuse(String reason) {
        say("detsim: these tests run without a daemon, because " + reason);
        return Optional.empty();
    }

    /** Returns whether the options and the environment allow a daemon. */
    static boolean areOn(OptionValues options) {
        return DaemonRules.areOn(options, System.getenv());
    }

    /** Ends the user's idle daemons if the options ask for that. */
    public static void stopIfAsked(OptionValues options) {
        if (options.get(OPTION).filter("stop"::equalsIgnoreCase).isPresent()) {
            int stopped = DaemonDirectory.of(System.getenv()).map(DaemonDirectory::stopAll).orElse(0);
            if (stopped > 0) {
                say("detsim: stopped " + stopped + (stopped == 1 ? " daemon" : " daemons"));
            }
        }
    }

    private Optional<Connection> connect() throws IOException, InterruptedException {
        var note = DaemonDirectory.readNote(Path.of(hello.noteFile()));
        if (note.isPresent()) {
            return refuse("in an earlier run " + note.get());
        }
        String name = key + "-" + DaemonDirectory.digits(child.tuning().hashCode(), 4);
        // One run is too short to need a certain compiler, and skips the race detector.
        String wanted = (JvmTuning.isOneRun(work.options()) ? key : name) + "-";
        for (var socket : directory.idle()) {
            if (socket.getFileName().toString().startsWith(wanted)) {
                var connection = greet(socket, Optional.empty());
                if (connection.isPresent()) {
                    say("detsim: running in the daemon " + DaemonDirectory.pid(socket));
                    return connection;
                }
            }
        }
        return start(name);
    }

    private Optional<Connection> start(String name) throws IOException, InterruptedException {
        var log = directory.path().resolve("new-" + ProcessHandle.current().pid());
        var process =
                child.launch(DaemonKey.withoutOptionsOfBuild(child.untuned()).stream().map(Jacoco::forDaemon).toList(),
                        List.of(SHRINKS_AT_ONCE, MAIN, work.file(), directory.path().toString(), name),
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
                    .formatted(process.pid(), IDLE_TIME.toMinutes(), OPTION, outdated));
        }
        return connection;
    }

    /** Returns empty if the daemon has died, serves another build, or is outdated. */
    private Optional<Connection> greet(Path socket, Optional<Process> started) throws InterruptedException {
        long pid = DaemonDirectory.pid(socket);
        try {
            var log = new DaemonLog(directory.log(pid));
            var streams = DaemonSocket.connect(socket);
            var connection = new Connection(streams.responses(), streams.requests(),
                    () -> ChildJvm.describeEnd("the daemon " + pid + " that runs simulations", started) + log.last());
            var answer = connection.ask(hello, started.isPresent() ? IDLE_TIME : ANSWER_TIMEOUT);
            var refusal = answer.map(HostMessage.Done::failure);
            if (answer.isPresent() && refusal.isEmpty()) {
                String date = new String(answer.get().payload(), StandardCharsets.UTF_8);
                if (!date.isEmpty()) {
                    BuildStart.propose(Instant.parse(date));
                }
                connection.whileWaiting(log::printNew);
                ChildJvm.endWithBuild(connection, Optional.empty());
                return Optional.of(connection);
            } else if (answer.isEmpty() && connection.isOpen()) {
                Files.deleteIfExists(socket);
            }
            refusal.ifPresent(reason -> outdated = "; the last one has ended, because " + reason.message());
            streams.channel().close();
        } catch (IOException notListening) {
            // It was killed, or another build has just taken it.
        }
        return Optional.empty();
    }

    /** Prints a line that reaches the console under Gradle too. */
    static void say(String line) {
        System.err.println(line);
        GradleWorker.show(line);
    }
}
