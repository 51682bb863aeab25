package dev.detsim.runner.jvm;

import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A JVM that starts while a small test runs its seeds, and has run no test when it is taken. It has the race detector's instrumentation, so
 * that it can detect races if the test passes, and replay the seed if it fails. It is wasted if the test passes with one thread.
 */
public final class SpareJvm {
    private static final AtomicReference<@Nullable CompletableFuture<Optional<SpareJvm>>> WAITING =
            new AtomicReference<>();

    private final ChildProcess process;
    private final Message.Settings settings;

    private SpareJvm(ChildProcess process, Message.Settings settings) {
        this.process = process;
        this.settings = settings;
    }

    /** Starts the spare in the background. Call at most once. */
    public static void start(ChildProcesses jvms) {
        WAITING.set(CompletableFuture.supplyAsync(() -> launch(jvms),
                Thread.ofPlatform().daemon().name("detsim-spare")::start));
        Runtime.getRuntime().addShutdownHook(
                new Thread(() -> remove().ifPresent(spare -> spare.process.kill()), "detsim-spare-exit"));
    }

    private static Optional<SpareJvm> launch(ChildProcesses jvms) {
        try {
            var here = ThisJvm.of(SpareJvm.class, System.getProperties());
            var spare = new SpareJvm(jvms.launch(here, Conditions.SEES_RACES_SOON),
                    JvmCommand.settings(here, Conditions.SEES_RACES_SOON));
            spare.process.tell(spare.settings);
            spare.process.tell(new Message.WarmUp());
            return Optional.of(spare);
        } catch (UncheckedIOException e) {
            return Optional.empty(); // The caller that needs a JVM tries again, and reports the error.
        }
    }

    /** Returns the spare, once. Returns empty if a new JVM would differ from it, for example in a system property. */
    public static Optional<SeedProcess> take(Class<?> test) {
        var spare = remove();
        if (spare.isPresent() && !spare.get().suits(test)) {
            spare.get().process.kill();
            return Optional.empty();
        }
        return spare.map(suitable -> suitable.process);
    }

    private static Optional<SpareJvm> remove() {
        return Optional.ofNullable(WAITING.getAndSet(null)).flatMap(CompletableFuture::join);
    }

    private boolean suits(Class<?> test) {
        return process.isAlive() && test.getClassLoader().equals(SpareJvm.class.getClassLoader())
                && settings.equals(
                        JvmCommand.settings(ThisJvm.of(test, System.getProperties()), Conditions.SEES_RACES_SOON));
    }
}
