package dev.detsim.runner.jvm;

import dev.detsim.core.run.AssertionPlaces;
import dev.detsim.core.run.EarlyClasses;
import dev.detsim.core.run.RewriteGaps;
import dev.detsim.core.run.RewrittenClasses;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.world.diagnostics.Causes;
import dev.detsim.runner.common.plugin.JvmTuning;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** The main class of a JVM that was started to run seeds: it takes orders, carries them out, and reports the results. */
final class ChildMain {
    /** How often it gives a sign of life. */
    static final Duration PULSE = Duration.ofMillis(500);
    private static final int OUT_OF_MEMORY = 3;
    private static final String NOT_BEGUN = "the seed could not start in the forked JVM: ";

    private final Line line;
    private final AtomicInteger running = new AtomicInteger();
    /** How many places of assertions the other JVM knows. */
    private final AtomicInteger told = new AtomicInteger();
    private final ExecutorService workers = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("detsim-sweep-", 1).factory());

    private int toldGaps;

    private ChildMain(Line line) {
        this.line = line;
    }

    /** Serves the JVM that started this one and listens at the socket {@code args[0]}, and ends this one with it. */
    public static void main(String[] args) throws IOException, ClassNotFoundException {
        var main = new ChildMain(new Line(connect(Path.of(args[0]))));
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> main.die(thrown));
        Thread.ofPlatform().daemon().name("detsim-pulse").start(main::pulse);
        main.line.listen(main::obey);
        main.leave();
    }

    /** Also deletes the directory of the socket and the arguments, because the other JVM may have been killed since it started this one. */
    private static SocketChannel connect(Path socket) throws IOException {
        try {
            return SocketChannel.open(UnixDomainSocketAddress.of(socket));
        } finally {
            ChildProcesses.deleteFiles(socket);
        }
    }

    /** Any thread may be the first to see that the other JVM has hung up. */
    private synchronized void leave() {
        RewrittenClasses.store();
        Runtime.getRuntime().halt(0);
    }

    private void pulse() {
        while (true) {
            say(new Message.Alive());
            LockSupport.parkNanos(PULSE.toNanos());
        }
    }

    private void obey(Message message) {
        switch (message) {
            case Message.Order order -> workers.execute(() -> run(order));
            case Message.Settings settings -> begin(settings);
            default -> throw new IllegalStateException(message.toString());
        }
    }

    private void begin(Message.Settings settings) {
        // Without -javaagent, the agent has yet to read whether this JVM detects races.
        JvmCommand.handedOn(System.getProperties()).stream().filter(name -> !settings.properties().containsKey(name))
                .filter(name -> !name.equals(JvmTuning.SEES_RACES))
                .forEach(System::clearProperty);
        settings.properties().forEach((name, value) -> {
            if (!value.equals(System.getProperty(name))) {
                System.setProperty(name, value);
            }
        });
        settings.assertions().tell(ChildMain.class.getClassLoader());
        settings.platform().tell(ClassLoader.getPlatformClassLoader());
        EarlyClasses.load(settings.early());
        if (settings.load()) {
            Load.begin(() -> running.get() > 0);
        }
    }

    private void run(Message.Order order) {
        running.incrementAndGet();
        say(new Message.Begun(order.id()));
        try {
            var result = Worlds.run(order.options(), order.subject().body());
            result.failure().filter(ChildMain::isOutOfMemory).ifPresent(this::die);
            tellPlaces();
            tellGaps();
            say(new Message.Ended(order.id(), result));
        } catch (ReflectiveOperationException | RuntimeException | LinkageError impossible) {
            say(new Message.Refused(order.id(), NOT_BEGUN + Causes.told(impossible)));
        } finally {
            running.decrementAndGet();
        }
    }

    private void tellPlaces() {
        var places = AssertionPlaces.all();
        if (told.getAndSet(places.size()) != places.size()) {
            say(new Message.Asserting(new TreeMap<>(places)));
        }
    }

    /** Synchronized, so that no result overtakes the notes that another thread is sending. */
    private synchronized void tellGaps() {
        var gaps = RewriteGaps.count();
        if (gaps != toldGaps) {
            toldGaps = gaps;
            say(new Message.Gaps(RewriteGaps.all()));
        }
    }

    /** After that, no other world of this JVM can be trusted. */
    static boolean isOutOfMemory(Throwable failure) {
        return CauseChain.of(failure)
                .anyMatch(OutOfMemoryError.class::isInstance);
    }

    private void die(Throwable thrown) {
        try {
            say(new Message.Dying(Causes.told(thrown)));
        } finally {
            Runtime.getRuntime().halt(OUT_OF_MEMORY);
        }
    }

    private void say(Message message) {
        try {
            line.send(message);
        } catch (IOException closed) {
            leave();
        }
    }
}
