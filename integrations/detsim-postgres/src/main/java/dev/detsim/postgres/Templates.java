package dev.detsim.postgres;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.Postgres.Migration;
import dev.detsim.postgres.server.Initdb;
import dev.detsim.postgres.server.Settings;
import dev.detsim.postgres.server.Template;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.common.TemplateCache;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** The data directories that migrations have produced in this JVM. */
final class Templates {
    private static final TemplateCache<Key> KNOWN = new TemplateCache<>("the migration");

    private record Key(Class<?> migration, Settings settings) {
    }

    private Templates() {
    }

    /** Returns the result of a migration. To be called outside the simulation. */
    static Path of(Migration migration, Settings settings) throws ServerException, InterruptedException {
        Class<?> type = migration.getClass();
        if (Stream.of(type.getDeclaredFields()).anyMatch(field -> !Modifier.isStatic(field.getModifiers()))) {
            throw new IllegalArgumentException("the migration [" + type.getName().replaceFirst("\\$\\$Lambda.*", "")
                    + "] captures variables, but runs only once for all seeds: expected a static method, or a lambda that captures nothing");
        }
        return KNOWN.get(new Key(type, settings), sim -> migrate(sim, migration, settings));
    }

    private static Path migrate(Sim sim, Migration migration, Settings settings) throws Exception {
        Template empty = ServerNode.realCalls(sim).get(() -> Initdb.template(settings.cluster()));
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
