package dev.detsim.postgres.server;

import dev.detsim.servers.common.ServerException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settings of which a simulation can honor only some values, or none.
 *
 * @param names   a regular expression for their names
 * @param allowed a regular expression for the values that are honored
 */
record Restriction(String names, String allowed, String reason) {
    private static final String OFF = "off|false|no|0";
    private static final String NO_VALUE = "(?!)";
    private static final int FIRST_VERSION_WITH_IO_WORKERS = 18;
    private static final List<String> FORCED = List.of(
            // Only the simulation can reach the server.
            "listen_addresses=", "port=5432",
            // Nothing works in the background.
            "autovacuum=off", "max_worker_processes=0", "max_parallel_workers=0", "max_parallel_workers_per_gather=0",
            "max_parallel_maintenance_workers=0", "max_logical_replication_workers=0", "max_wal_senders=0",
            "checkpoint_timeout=1d", "max_wal_size=100GB", "restart_after_crash=off", "logging_collector=off",
            // Nothing is left outside the directory.
            "dynamic_shared_memory_type=mmap");
    private static final String BACKGROUND = "the server's background processes do not run";
    private static final String CHECKPOINTS = "checkpoints happen only at a CHECKPOINT statement and at a stop";
    private static final String FILES = "detsim manages the server's files";
    private static final String LOG = "the server's log goes to detsim";
    private static final List<Restriction> ALL = List.of(
            new Restriction("listen_addresses", "\\*|0\\.0\\.0\\.0", "the server listens on all addresses of its node"),
            new Restriction("port", "5432", "the server listens on port 5432"),
            new Restriction("ssl", OFF, "the server has no TLS"),
            new Restriction("ssl_.*", NO_VALUE, "the server has no TLS"),
            new Restriction("tcp_user_timeout", "0", "the simulated network lacks that option"),
            new Restriction("commit_delay", "0", "a backend would sleep while it holds a lightweight lock"),
            new Restriction("log_hostname|bonjour", OFF, "the server would use the real machine's name service"),
            new Restriction("autovacuum|archive_mode|summarize_wal|restart_after_crash", OFF, BACKGROUND),
            new Restriction("max_worker_processes|max_parallel_.*|max_logical_replication_workers", "0", BACKGROUND),
            new Restriction("autovacuum_.*|bgwriter_.*|wal_writer_.*|io_workers", NO_VALUE, BACKGROUND),
            new Restriction("io_method", "sync", BACKGROUND),
            new Restriction("shared_preload_libraries", "(pg_stat_statements|auto_explain|[, ])*",
                    "only pg_stat_statements and auto_explain are known to need no background process"),
            new Restriction("max_wal_senders", "0", "the server has no replication"),
            new Restriction("synchronous_standby_names|primary_conninfo", "", "the server has no replication"),
            new Restriction("checkpoint_timeout|max_wal_size", NO_VALUE, CHECKPOINTS),
            new Restriction("archive_timeout", "0", BACKGROUND),
            new Restriction("logging_collector", OFF, LOG),
            new Restriction("log_destination", "stderr", LOG),
            new Restriction("dynamic_shared_memory_type", "mmap", FILES),
            new Restriction("data_directory|(config|hba|ident|external_pid)_file|unix_socket_.*", NO_VALUE, FILES));

    /** Returns the settings that keep a server in lockstep, each as {@code name=value}. */
    static List<String> forced(int major) {
        return major < FIRST_VERSION_WITH_IO_WORKERS ? FORCED
                : Stream.concat(FORCED.stream(), Stream.of("io_method=sync")).toList();
    }

    /** Throws if a simulation cannot honor a setting. The name must be in lowercase. */
    static void check(String name, String value, String remedy) throws ServerException {
        for (Restriction restriction : ALL) {
            if (name.matches(restriction.names) && !value.strip().matches("(?i)" + restriction.allowed)) {
                throw new ServerException("a simulation cannot honor the PostgreSQL setting [" + name + "=" + value
                        + "], because " + restriction.reason + ". " + remedy);
            }
        }
    }
}
