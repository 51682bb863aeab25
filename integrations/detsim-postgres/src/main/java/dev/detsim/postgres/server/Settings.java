package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The configuration of a server. A setting of the test reaches PostgreSQL, or is refused by a {@link Restriction}.
 *
 * @param values the test's settings, sorted by name
 */
public record Settings(Cluster cluster, Map<String, String> values) {
    /** Lines for {@code postgresql.conf}, which the test's settings and {@code ALTER SYSTEM} override. */
    static final List<String> DEFAULTS = List.of(
            // Only processes crash, so the operating system keeps all that was written.
            "fsync=off", "full_page_writes=off", "wal_level=minimal", "wal_init_zero=off",
            // A start is cheap.
            "shared_buffers=8MB", "huge_pages=off", "jit=off", "update_process_title=off", "log_min_messages=log",
            // The defaults of PostgreSQL, where initdb writes something else.
            "max_connections=100", "password_encryption='scram-sha-256'");
    /** Not a setting of the server, but an option of {@code initdb}. */
    private static final String LOCALE = "locale";
    private static final Pattern ALTERED = Pattern.compile("([\\w.]+) = '(.*)'");

    /** Checks the settings of a test. As in PostgreSQL's options, names ignore case, and a dash equals an underscore. */
    public static Settings of(Cluster cluster, Map<String, String> given) throws ServerException {
        var values = new TreeMap<String, String>();
        for (var setting : given.entrySet()) {
            if (setting.getKey() == null || setting.getValue() == null || !setting.getKey().matches("\\w[\\w.-]*")) {
                throw new IllegalArgumentException(
                        "the setting is [" + setting + "]: expected a name such as max_connections, and a value");
            }
            String name = setting.getKey().toLowerCase(Locale.ROOT).replace('-', '_');
            if (values.put(name, setting.getValue()) != null) {
                throw new IllegalArgumentException("the setting [" + name + "] is given twice: expected one spelling");
            }
        }
        String locale = values.remove(LOCALE);
        for (var setting : values.entrySet()) {
            Restriction.check(setting.getKey(), setting.getValue(), "Remove the setting");
        }
        return new Settings(locale == null ? cluster : cluster.withLocale(locale), values);
    }

    /** Checks what {@code ALTER SYSTEM} has written into a data directory, which takes effect at the next start. */
    public static void checkAltered(Path directory) throws IOException {
        for (String line : Files.readAllLines(directory.resolve("postgresql.auto.conf"), ISO_8859_1)) {
            var setting = ALTERED.matcher(line);
            if (setting.matches()) {
                Restriction.check(setting.group(1).toLowerCase(Locale.ROOT), setting.group(2),
                        "Remove the ALTER SYSTEM statement that sets it");
            }
        }
    }

    /** Returns the options of {@code postgres}. They take precedence over its configuration files, and the last one wins. */
    List<String> options(int major) {
        var options = new ArrayList<String>();
        values.forEach((name, value) -> options.addAll(List.of("-c", name + "=" + value)));
        Restriction.forced(major).forEach(setting -> options.addAll(List.of("-c", setting)));
        return options;
    }
}
