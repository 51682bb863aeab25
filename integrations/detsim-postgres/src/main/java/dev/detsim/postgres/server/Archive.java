package dev.detsim.postgres.server;

import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.ServerException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tukaani.xz.XZInputStream;

/** The PostgreSQL binaries in a jar of {@code io.zonky.test.postgres}. */
record Archive(URL url) implements Installations.Source {
    private static final Pattern VERSION = Pattern.compile("-(\\d[\\w.]*)\\.jar!");

    static Optional<Archive> onClassPath() {
        String processor = System.getProperty("os.arch").equals("aarch64") ? "arm_64" : "x86_64";
        return Optional.ofNullable(Archive.class.getResource("/postgres-linux-" + processor + ".txz"))
                .map(Archive::new);
    }

    /** Takes the version from the name of the jar, because unpacking takes seconds. */
    @Override
    public String version() {
        var version = VERSION.matcher(url.getPath());
        return version.find() ? "zonky-" + version.group(1) : "zonky";
    }

    @Override
    public Installation install(Path directory) throws IOException, InterruptedException {
        Path home = Files.createDirectory(directory.resolve("postgres"));
        Path tar = directory.resolve("postgres.tar");
        try (var in = new XZInputStream(new BufferedInputStream(url.openStream()))) {
            Files.copy(in, tar);
        }
        var unpacking = new ProcessBuilder("tar", "-xf", tar.toString(), "-C", home.toString())
                .redirectErrorStream(true).start();
        String output = Programs.output(unpacking);
        Files.delete(tar);
        if (unpacking.exitValue() != 0) {
            throw new ServerException(
                    "cannot unpack [" + url + "]. Check the free space in java.io.tmpdir:\n" + output.strip());
        }
        try {
            return Installation.in(home.resolve("bin"));
        } catch (ServerException e) {
            throw new ServerException(
                    "the archive [" + url + "] " + e.getMessage() + ": expected " + Installation.SUPPORTED
                            + ". Depend on another version of it");
        }
    }
}
