package dev.detsim.servers;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.servers.common.ServerException;
import dev.detsim.servers.process.Product;
import dev.detsim.testcontainers.bridge.UnsupportedFeature;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What the images of MySQL and MariaDB do on a temporary server before their first start. They pass the time zones and then the init scripts to
 * the product's own client. Call it outside the simulation.
 */
record MySqlEntryPoint(MySqlSetup setup, Path client) {
    private static final String SCRIPT = "temporary-server.sh";
    private static final String ZONES = "/usr/share/zoneinfo";
    /** These would need the container's files or programs. Within a statement, {@code source} and {@code system} can be names. */
    private static final Pattern OUTSIDE_COMMAND = Pattern.compile("""
            (?imx) (?: \\A | ; \\h*+ (?=$|--|\\#) ) (?: \\s | (?:--|\\#).*+ )*+ ( (?:source|system) \\h .*+ )
            | ^ \\h*+ (?: (?:source|system) \\s+ [^\\s,;]*/ | \\\\! | \\\\\\.\\h ) .*+""");

    /** Returns empty if the server's installation has no client. */
    static Optional<MySqlEntryPoint> of(MySqlSetup setup) throws IOException {
        return find(setup, isMySql(setup) ? "mysql" : "mariadb").map(client -> new MySqlEntryPoint(setup, client));
    }

    private static boolean isMySql(MySqlSetup setup) {
        return setup.server().product() == Product.MYSQL;
    }

    private static Optional<Path> find(MySqlSetup setup, String tool) throws IOException {
        try {
            return Optional.of(setup.tool(tool));
        } catch (ServerException missing) {
            return Optional.empty();
        }
    }

    /** Returns the programs and files that are required to load the time zones. */
    static String zoneTools(MySqlSetup setup) {
        return "the client, " + converter(setup) + " and " + ZONES;
    }

    private static String converter(MySqlSetup setup) {
        return isMySql(setup) ? "mysql_tzinfo_to_sql" : "mariadb-tzinfo-to-sql";
    }

    /** Returns a server that has the machine's time zones, or empty if the machine lacks them or their converter. */
    Optional<NativeServer> withZones(NativeServer server) throws IOException {
        List<String> load = command("mysql", List.of("zones.sql"));
        return find(setup, converter(setup)).filter(any -> Files.isDirectory(Path.of(ZONES)))
                .map(converter -> server
                        .setUp("sh", "-c", "\"$0\" " + (isMySql(setup) ? "" : "--skip-write-binlog ") + ZONES
                                + " >zones.sql", converter.toString())
                        .setUp(load.get(0), load.subList(1, load.size()).toArray(String[]::new)));
    }

    /** Returns a server on which these files have run, in the order of their paths. */
    NativeServer withScripts(NativeServer server, SortedMap<String, byte[]> scripts) throws IOException {
        var files = new TreeMap<String, String>();
        scripts.forEach((path, bytes) -> files.put(path.substring(1), new String(bytes, ISO_8859_1)));
        files.values().stream().flatMap(text -> OUTSIDE_COMMAND.matcher(text).results()).findFirst()
                .ifPresent(found -> {
                    throw new UnsupportedFeature("client command", found.group(found.group(1) == null ? 0 : 1).strip());
                });
        return files.isEmpty() ? server
                : server.with(new Directory.Scripts(files, command(setup.accounts().database(), files.keySet())));
    }

    /** The client takes its character set from the locale, which only MariaDB's image sets. */
    private List<String> command(String database, Collection<String> files) throws IOException {
        try (var script = requireNonNull(MySqlEntryPoint.class.getResourceAsStream(SCRIPT))) {
            var words = new ArrayList<>(List.of("env", "MYSQL_PWD=" + setup.accounts().rootPassword(),
                    isMySql(setup) ? "WITH_COMMENTS=1" : "LANG=C.UTF-8", "sh", "-c",
                    new String(script.readAllBytes(), UTF_8), SCRIPT, setup.server().program().toString(),
                    client.toString(), database));
            words.addAll(files);
            return words;
        }
    }
}
