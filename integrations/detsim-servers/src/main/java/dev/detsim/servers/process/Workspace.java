package dev.detsim.servers.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.core.build.PerBuild;
import dev.detsim.servers.common.Scratch;
import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This JVM's directory with the tracer, the files of the simulated machine, and the directory of each server. */
final class Workspace {
    /** Where a server finds the library that it preloads. */
    static final String LIBRARY = "/run/detsim/random-device.so";
    private static final String TRACER = "tracer";
    private static final String MACHINE = "machine";
    private static @Nullable Workspace instance;

    private final Scratch scratch = new Scratch("detsim-servers");

    private Workspace() throws IOException, InterruptedException {
        try (InputStream in = Workspace.class.getResourceAsStream("machine.txt")) {
            for (String file : Stream.of(new String(in.readAllBytes(), UTF_8).split("(?m)^== ")).skip(1).toList()) {
                String[] nameAndText = file.split("\n", 2);
                write(machine().resolve(nameAndText[0]), nameAndText[1].getBytes(UTF_8));
            }
            scratch.copy(Workspace.class, "random-device.so", MACHINE + LIBRARY);
            if (!Files.isExecutable(permit(scratch.copy(Workspace.class, TRACER, TRACER), "rwx------"))) {
                throw new ServerException("the temporary directory [" + scratch.root().getParent()
                        + "] does not allow programs: set java.io.tmpdir to a file system without noexec");
            }
        } catch (IOException e) {
            scratch.delete();
            throw e;
        }
    }

    static synchronized Workspace get() throws IOException, InterruptedException {
        if (instance == null) {
            requirePlatform(System.getProperty("os.name") + " " + System.getProperty("os.arch"));
            instance = new Workspace();
            Path tracer = instance.tracer();
            PerBuild.require("the temporary directory of detsim-servers", () -> Files.exists(tracer));
        }
        return instance;
    }

    static void requirePlatform(String platform) throws ServerException {
        if (!platform.equals("Linux amd64")) {
            throw new ServerException("detsim-servers does not run on [" + platform
                    + "]: expected Linux on x86-64. Run the test on such a machine");
        }
        if (Workspace.class.getResource(TRACER) == null) {
            throw new ServerException("this jar of detsim-servers was built on another processor: build detsim on this"
                    + " machine with mvn -Pinstall");
        }
    }

    /** Creates a file and its directories, with permissions that do not depend on the user's umask. */
    static void write(Path file, byte[] content) throws IOException {
        createDirectory(requireNonNull(file.getParent()));
        permit(Files.write(file, content), "rw-r--r--");
    }

    static void createDirectory(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            createDirectory(requireNonNull(directory.getParent()));
            permit(Files.createDirectory(directory), "rwxr-xr-x");
        }
    }

    private static Path permit(Path path, String permissions) throws IOException {
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    Path tracer() {
        return scratch.root().resolve(TRACER);
    }

    Path machine() {
        return scratch.root().resolve(MACHINE);
    }

    Path newDirectory() {
        return scratch.newDirectory();
    }
}
