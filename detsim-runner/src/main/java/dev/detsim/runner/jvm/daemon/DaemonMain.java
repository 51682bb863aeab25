package dev.detsim.runner.jvm.daemon;

import com.sun.management.OperatingSystemMXBean;
import dev.detsim.core.build.PerBuild;
import dev.detsim.core.run.ProjectScope;
import dev.detsim.core.run.RewrittenClasses;
import dev.detsim.core.run.Worlds;
import dev.detsim.runner.common.plugin.Jacoco;
import dev.detsim.runner.common.plugin.WorkLength;
import dev.detsim.runner.jvm.Loaders;
import dev.detsim.runner.jvm.launch.BuildStart;
import dev.detsim.runner.jvm.launch.DaemonDirectory;
import dev.detsim.runner.jvm.launch.Daemons;
import dev.detsim.runner.jvm.launch.HostMain;
import dev.detsim.runner.jvm.launch.HostMessage;
import dev.detsim.runner.jvm.launch.HostServer;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The main class of a daemon. It serves builds until one of them rules out another, or until none comes. */
public final class DaemonMain {
    /** The time for which a new daemon waits for the build that has started it. */
    private static final Duration FIRST_WAIT = Duration.ofSeconds(30);
    /** All idle daemons together use at most a quarter of the machine's memory. */
    private static final int MEMORY_DIVISOR = 4 * DaemonDirectory.MOST_IDLE;
    /** The time in which cleaners run and idle carrier threads end. Until then, they may refer to the last simulation. */
    private static final Duration SETTLING_TIME = Duration.ofMillis(1200);
    private static final Duration OLDEST_DATE = Duration.ofDays(1);
    private static final long PID = ProcessHandle.current().pid();

    private final DaemonDirectory directory;
    private final String name;
    private final String workFile;
    private final ClassPathState classPath;
    private final Readers readers = new Readers();
    private final SeedMemory seeds = SeedMemory.start(readers);
    private final RememberedFiles files;
    private final RememberedProperties properties = new RememberedProperties(readers::mayRemember);
    /** The start date of the latest build's worlds. Later builds keep it, because it is an input of each seed. */
    private Optional<Instant> date = Optional.empty();
    /** The settings of the latest build; null before the first. */
    private HostMessage.@Nullable Hello latest;

    private DaemonMain(String workFile, DaemonDirectory directory, String name) throws IOException {
        this.workFile = workFile;
        this.directory = directory;
        this.name = name;
        classPath = new ClassPathState(Loaders.classPath(ClassLoader.getSystemClassLoader()).map(Path::of).toList(),
                List.of(Path.of(System.getProperty("java.home"), "lib", "modules"), Path.of("").toAbsolutePath(),
                        Path.of("/etc/localtime")),
                ProjectScope::canReload);
        files = RememberedFiles.watch(readers, seeds::reads, classPath.ownJars());
        ProjectScope.watchProperties(properties::read);
    }

    /** Takes the file of a {@link WorkLength}, the {@link DaemonDirectory}, the start of its socket's name, and the JVM's argument file. */
    public static void main(String[] arguments) throws InterruptedException {
        var directory = new DaemonDirectory(Path.of(arguments[1]));
        var log = System.err;
        List.of(directory.log(PID), directory.idleSocket(arguments[2], PID), directory.firstSocket(PID))
                .forEach(file -> file.toFile().deleteOnExit());
        try {
            HostMain.begin(arguments);
            new DaemonMain(arguments[0], directory, arguments[2]).run();
        } catch (IOException | RuntimeException | Error e) {
            e.printStackTrace(log);
            HostMain.exit(1);
        }
        HostMain.exit(0);
    }

    private void run() throws IOException, InterruptedException {
        var listener = Optional.of(new DaemonListener(directory.firstSocket(PID)));
        for (var timeout = FIRST_WAIT; listener.isPresent(); timeout = Daemons.IDLE_TIME) {
            Optional<SocketChannel> build;
            try (var waiting = listener.get()) {
                build = waiting.accept(timeout);
            }
            listener = build.isPresent() ? serve(build.get()) : Optional.empty();
        }
    }

    /** Returns the socket for the next build; empty if this JVM must end. The connection then stays open for the output of shutdown hooks. */
    private Optional<DaemonListener> serve(SocketChannel build) throws IOException, InterruptedException {
        // A simulated thread that prints may have been interrupted, which would close the channel but not these streams.
        var descriptor = descriptorOf(build);
        var server = new HostServer(new FileInputStream(descriptor), new FileOutputStream(descriptor));
        var hello = server.awaitHello().orElse(null);
        boolean isFirst = latest == null;
        var refusal = hello == null || isFirst ? Optional.<String>empty() : whyOutdated(hello);
        server.answerHello(refusal, date.filter(DaemonMain::isRecent));
        if (hello == null || refusal.isPresent()) {
            return Optional.empty();
        }
        if (latest != null && latest.umask() != hello.umask()) {
            ProjectScope.setUmask(hello.umask());
        }
        latest = hello;
        long start = System.currentTimeMillis();
        var settings = BuildSettings.apply(hello);
        var packages = Set.copyOf(classPath.packages());
        readers.setProject(packages);
        ProjectScope.reopenJars(classPath.ownJars());
        var scope = ProjectScope.open(packages);
        seeds.beginBuild(packages,
                () -> classPath.classFiles().values().stream().noneMatch(file -> file.hasChangedSince(start)));
        HostMain.serve(server);
        writeCoverage();
        if (!server.isIdle() || mustEnd(settings.change().or(ProjectScope::obstacle), hello)) {
            return Optional.empty();
        }
        Files.write(directory.log(PID), new byte[0]);
        // A build that follows at once finds the socket, and waits for the cleanup.
        var listener = new DaemonListener(directory.idleSocket(name, PID));
        HostMain.disconnect();
        build.close();
        if (isFirst) {
            WorkLength.recordNow(workFile);
        }
        date = Optional.of(BuildStart.current().time());
        seeds.endBuild();
        files.endBuild();
        properties.endBuild(classPath.classFiles(), start);
        RewrittenClasses.store();
        scope.close();
        if (mustEnd(ProjectScope.obstacle(), hello) || mustEnd(leak(scope), hello) || outgrows(isFirst, hello)) {
            return Optional.empty();
        }
        directory.keepOnly(DaemonDirectory.MOST_IDLE);
        return Optional.of(listener);
    }

    private Optional<String> whyOutdated(HostMessage.Hello build) throws IOException {
        if (latest == null || !build.key().equals(latest.key())) {
            return Optional.of("the settings have changed");
        }
        boolean hasSameTests = build.noteFile().equals(latest.noteFile());
        return classPath.change().or(files::change).or(() -> properties.change(classPath.classFiles(), hasSameTests))
                .or(PerBuild::change);
    }

    private static boolean isRecent(Instant date) {
        var age = Duration.between(date, Instant.now());
        return !age.isNegative() && age.compareTo(OLDEST_DATE) < 0;
    }

    private static Optional<String> leak(ProjectScope closed) throws InterruptedException {
        if (closed.isUnloaded()) {
            return Optional.empty();
        }
        Thread.sleep(SETTLING_TIME);
        return closed.isUnloaded() ? Optional.empty()
                : Optional.of("a library or the JDK kept a reference to the project's classes");
    }

    /** Appends the build's data to JaCoCo's file, and clears it for the next build. */
    private static void writeCoverage() {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().stream().anyMatch(Jacoco::appendsToFile)) {
            try {
                var getter = Class.forName("org.jacoco.agent.rt.RT").getMethod("getAgent");
                getter.getReturnType().getMethod("dump", boolean.class).invoke(getter.invoke(null), true);
            } catch (ReflectiveOperationException e) {
                System.err.println("detsim: warning: JaCoCo has not written the coverage of the simulations: "
                        + Objects.requireNonNullElse(e.getCause(), e));
            }
        }
    }

    /** Returns whether this JVM is too large to stay. If one build suffices for that, the next daemon would end too. */
    private static boolean outgrows(boolean isFirst, HostMessage.Hello build) throws IOException {
        return usesTooMuchMemory() && (!isFirst
                || mustEnd(Optional.of("the daemon needed more than a twelfth of the machine's memory"), build));
    }

    private static boolean usesTooMuchMemory() {
        var memory = ManagementFactory.getMemoryMXBean();
        return isTooMuch(memory.getHeapMemoryUsage().getCommitted() + memory.getNonHeapMemoryUsage().getCommitted(),
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getTotalMemorySize());
    }

    /** Returns whether an idle daemon must not keep so many of a machine's bytes. */
    static boolean isTooMuch(long used, long ofMachine) {
        return used > ofMachine / MEMORY_DIVISOR;
    }

    /** Leaves the reason, if there is one, for the next run of the same tests. */
    private static boolean mustEnd(Optional<String> reason, HostMessage.Hello build) throws IOException {
        if (reason.isPresent()) {
            Files.writeString(Path.of(build.noteFile()), reason.get());
        }
        return reason.isPresent();
    }

    private static FileDescriptor descriptorOf(SocketChannel channel) {
        try {
            return (FileDescriptor) Worlds.jdk().findVarHandle(channel.getClass(), "fd", FileDescriptor.class)
                    .get(channel);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK has another kind of socket", e);
        }
    }
}
