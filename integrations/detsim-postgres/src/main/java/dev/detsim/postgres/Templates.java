package dev.detsim.postgres;

import dev.detsim.Delays;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.postgres.Postgres.Migration;
import dev.detsim.postgres.server.Initdb;
import dev.detsim.postgres.server.ServerException;
import dev.detsim.postgres.server.Settings;
import dev.detsim.postgres.server.Template;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data directories that migrations have produced in this JVM. A migration runs in a simulation of its own with a fixed seed, so that its
 * timestamps, IDs and random values are the same in the JVM that replays a failure.
 */
final class Templates {
    private static final Map<Key, FutureTask<Path>> KNOWN = new HashMap<>(); // never iterated

    private record Key(Class<?> migration, Settings settings) {
    }

    private Templates() {
    }

    /** Returns the result of a migration. To be called outside the simulation. */
    static Path of(Migration migration, Settings settings) throws ServerException, InterruptedException {
        try {
            return task(migration, settings).get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ServerException cause) {
                throw cause;
            }
            throw new ServerException("cannot prepare the database: " + e.getCause(), e);
        }
    }

    @SuppressWarnings("UnnamedVariable") // this module is compiled for Java 17
    private static synchronized FutureTask<Path> task(Migration migration, Settings settings) {
        Class<?> type = migration.getClass();
        if (Stream.of(type.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()))) {
            throw new IllegalArgumentException("the migration [" + type.getName().replaceFirst("\\$\\$Lambda.*", "")
                    + "] captures variables, but runs only once for all seeds: expected a static method, or a lambda that captures nothing");
        }
        return KNOWN.computeIfAbsent(new Key(type, settings), unused -> {
            var task = new FutureTask<>(() -> simulate(migration, settings));
            var thread = new Thread(task, "detsim-postgres-migration"); // a simulation cannot start on the thread of another one
            thread.setDaemon(true);
            thread.start();
            return task;
        });
    }

    private static Path simulate(Migration migration, Settings settings) throws Exception {
        var result = new AtomicReference<@Nullable Path>();
        var failure = Simulator.seed(0).delays(Delays.NONE).result(sim -> result.set(migrate(sim, migration, settings)))
                .failure();
        Path template = result.get();
        if (failure.isPresent() || template == null) {
            throw new ServerException("the migration failed: " + failure.orElseThrow(), failure.orElseThrow());
        }
        return template;
    }

    private static Path migrate(Sim sim, Migration migration, Settings settings) throws Exception {
        Template empty = new RealCalls(sim).get(() -> Initdb.template(settings.cluster()));
        var server = new ServerNode(sim, "db", empty.directory(), settings);
        server.start();
        var db = new Postgres(server, settings.cluster(), empty.notices());
        Node client = sim.node("migration").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        client.call(() -> {
            migration.run(db);
            return db;
        });
        client.kill(); // closes the connections that the migration has left open
        sim.eventually("the end of the migration's sessions", Duration.ofMinutes(1), server::isIdle);
        return server.keep();
    }
}
