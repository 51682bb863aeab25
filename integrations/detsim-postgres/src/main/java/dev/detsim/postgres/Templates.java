package dev.detsim.postgres;

import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.postgres.Postgres.Migration;
import dev.detsim.postgres.server.Initdb;
import dev.detsim.postgres.server.Settings;
import dev.detsim.postgres.server.Template;
import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.common.TemplateCache;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** The data directories that migrations and init scripts have produced in this JVM. */
final class Templates {
    private static final TemplateCache<Key> KNOWN = new TemplateCache<>("the migration");

    private static final TemplateCache<Key> INITIALIZED = new TemplateCache<>("the container's set-up");

    private record Key(Object content, Settings settings) {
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
        return KNOWN.get(new Key(type, settings), sim -> migrate(sim, migration, settings, Duration.ZERO));
    }

    /** Returns the result of a container's init scripts. To be called outside the simulation. */
    static Path of(InitScripts scripts, Settings settings) throws IOException, InterruptedException {
        Path files = INITIALIZED.get(new Key(scripts, settings), sim -> migrate(sim,
                db -> scripts.run(sim, db, settings.cluster()), settings,
                Duration.between(Instant.now(), scripts.time())));
        Settings.checkAltered(files);
        return files;
    }

    private static Path migrate(Sim sim, Migration migration, Settings settings, Duration clockAhead) throws Exception {
        Template empty = ServerNode.realCalls(sim).get(() -> Initdb.template(settings.cluster()));
        var server = new ServerNode(sim, "db", empty.directory(), settings);
        if (!clockAhead.isZero()) {
            server.node.clock(clockAhead, 0);
        }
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
