package dev.detsim.postgres.server;

import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The programs of a supported PostgreSQL, in the directory {@code bin}. */
record Installation(Path bin, int major, String version) implements Installations.Source {
    private static final int OLDEST = 15;
    private static final int NEWEST = 18;
    private static final Pattern VERSION = Pattern.compile("\\(PostgreSQL\\) ((\\d{1,3})[\\w.]*)");
    static final String SUPPORTED = "PostgreSQL " + OLDEST + " to " + NEWEST;

    /** Asks the server in a directory for its version. The message of the exception continues a sentence about that directory. */
    static Installation in(Path bin) throws IOException, InterruptedException {
        if (!bin.resolve("postgres").toFile().canExecute() || !bin.resolve("initdb").toFile().canExecute()) {
            throw new ServerException("lacks the programs postgres and initdb");
        }
        String output = Programs.version(bin.resolve("postgres"));
        var version = VERSION.matcher(output);
        if (!version.find()) {
            throw new ServerException("has a server that does not run: " + output.strip());
        }
        int major = Integer.parseInt(version.group(2));
        if (major < OLDEST || major > NEWEST) {
            throw new ServerException("has version " + version.group(1));
        }
        return new Installation(bin.toAbsolutePath(), major, version.group(1));
    }

    String program(String name) {
        return bin.resolve(name).toString();
    }

    @Override
    public Installation install(Path directory) {
        return this;
    }
}
