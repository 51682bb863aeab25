package dev.detsim.servers.process;

import dev.detsim.core.build.PerBuild;
import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The servers that one line of a test can start. */
public enum Product {
    REDIS("Redis", "redis-server", "Redis server v=(\\d+\\.\\d+)", 8),
    VALKEY("Valkey", "valkey-server", "(?:Valkey s|^S)erver v=(\\d+\\.\\d+)", 9),
    MYSQL("MySQL", "mysqld", "Ver (\\d+\\.\\d+)(?!.*MariaDB)", 9),
    MARIADB("MariaDB", "mariadbd", "Ver (\\d+\\.\\d+).*MariaDB", 12);

    /** What each program prints for {@code --version}. A program can be replaced between two builds. */
    private static final Map<Path, String> VERSIONS = PerBuild.map(); // never iterated

    private final String title;
    private final String program;
    private final String versionPattern;
    private final int latestMajor;

    /** An installed server, whose version has the form {@code 10.11}. */
    public record Installed(Product product, Path program, String version) {
        /** Returns the first number of the version. */
        public int major() {
            return Integer.parseInt(version.substring(0, version.indexOf('.')));
        }

        @Override
        public String toString() {
            return product.title + " " + version;
        }
    }

    Product(String title, String program, String versionPattern, int latestMajor) {
        this.title = title;
        this.program = program;
        this.versionPattern = versionPattern;
        this.latestMajor = latestMajor;
    }

    /** Returns the major version that an image with a tag such as {@code latest} has at least. */
    public int latestMajor() {
        return latestMajor;
    }

    /** Finds the server. Distributions install MariaDB as mysqld and Valkey as redis-server, so the name is not enough. */
    public Installed find(Installations installations) throws IOException, InterruptedException {
        var rejected = new StringBuilder();
        for (Path candidate : installations.all(program)) {
            String output = VERSIONS.get(candidate);
            if (output == null) {
                output = Programs.version(candidate).strip();
                VERSIONS.put(candidate, output);
            }
            Matcher version = Pattern.compile(versionPattern).matcher(output);
            if (version.find()) {
                return new Installed(this, candidate, version.group(1));
            }
            rejected.append("\n  [").append(candidate).append("] says: ").append(output);
        }
        throw new ServerException(title + " was not found: install it, or add the path of [" + program + "] to "
                + Installations.PROPERTY + rejected);
    }
}
