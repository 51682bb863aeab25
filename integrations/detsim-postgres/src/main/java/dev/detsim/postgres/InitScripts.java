package dev.detsim.postgres;

import dev.detsim.Sim;
import dev.detsim.postgres.server.Cluster;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The init scripts of a container. As in the image, they run on a temporary server.
 *
 * @param files their paths in their order, each with its bytes as ISO 8859-1
 * @param time  the wall-clock time at which they run
 */
record InitScripts(List<Map.Entry<String, String>> files, boolean usesPsql, Instant time) {
    /** Throws if a node cannot run them. */
    InitScripts check() {
        for (var file : files) {
            if (usesPsql) {
                PsqlSession.check(file.getValue());
            } else {
                ContainerScript.check(file.getKey(), file.getValue());
            }
        }
        return this;
    }

    void run(Sim sim, Postgres db, Cluster cluster) throws IOException, SQLException {
        for (var file : files) {
            if (usesPsql) {
                PsqlSession.run(sim, db, cluster, file.getKey(), file.getValue());
            } else {
                ContainerScript.run(db, file.getKey(), file.getValue());
            }
        }
    }
}
