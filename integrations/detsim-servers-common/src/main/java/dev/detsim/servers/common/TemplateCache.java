package dev.detsim.servers.common;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.core.build.PerBuild;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The directories that this JVM has prepared, and of which each server gets a copy. A preparation runs in a simulation of its own with a fixed
 * seed, so that its timestamps, IDs and random values are the same in the JVM that replays a failure.
 *
 * @param <K> everything that a directory's content depends on
 */
public final class TemplateCache<K> {
    private static final int SCRIPT_SECONDS = 10;

    private final String what;
    private final Map<K, FutureTask<Path>> known = new HashMap<>(); // never iterated
    private final List<Path> prepared = new CopyOnWriteArrayList<>();

    /** Code that fills a directory. */
    @FunctionalInterface
    public interface Preparation {
        /** Returns the directory, which must outlive the simulation. */
        Path run(Sim sim) throws Exception;
    }

    /** Creates a cache. Errors name a preparation as {@code what}, such as "the migration". */
    public TemplateCache(String what) {
        this.what = what;
        PerBuild.atEnd(this::clear);
    }

    /** A preparation runs the project's code, which the next build may have changed. */
    private synchronized void clear() {
        try {
            for (Path directory : prepared) {
                FileTrees.delete(directory);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        prepared.clear();
        known.clear();
    }

    /**
     * Returns the time at which a container's init scripts run. It is a little before the caller's time, so that no row lies in the future, and
     * coarse, so that seeds share a template. Call it inside the simulation.
     */
    public static Instant recentTime() {
        return Instant.now().truncatedTo(ChronoUnit.MINUTES).minusSeconds(SCRIPT_SECONDS);
    }

    /** Returns the directory for a key, and prepares it at the first call. Call it outside the simulation. */
    public Path get(K key, Preparation preparation) throws ServerException, InterruptedException {
        try {
            return task(key, preparation).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ServerException cause) {
                throw cause;
            }
            throw new ServerException("cannot run " + what + ": " + e.getCause(), e);
        }
    }

    private synchronized FutureTask<Path> task(K key, Preparation preparation) {
        FutureTask<Path> task = known.get(key);
        if (task == null) {
            task = new FutureTask<>(() -> simulate(preparation));
            known.put(key, task);
            var thread = new Thread(task, "detsim-template"); // a simulation cannot start on the thread of another one
            thread.setDaemon(true);
            thread.start();
        }
        return task;
    }

    private Path simulate(Preparation preparation) throws ServerException {
        var result = new AtomicReference<@Nullable Path>();
        var failure = Simulator.seed(0).delays(Delays.NONE).result(sim -> result.set(preparation.run(sim))).failure();
        Path template = result.get();
        if (failure.isPresent() || template == null) {
            throw new ServerException(what + " failed: " + failure.orElseThrow(), failure.orElseThrow());
        }
        prepared.add(template);
        return template;
    }
}
