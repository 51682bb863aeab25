package dev.detsim.postgres.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.detsim.core.build.PerBuild;
import dev.detsim.servers.common.Programs;
import dev.detsim.servers.common.Scratch;
import dev.detsim.servers.common.ServerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The private directory of this JVM, with the library, the script, the templates and the data directory of each server. */
public final class Workspace {
    static final String SOCKET = ".s.PGSQL.5432";
    /** Linux allows 107 bytes in the path of a socket. The rest is for the names of a data directory and of the socket. */
    private static final int LONGEST_ROOT = 80;
    /** PostgreSQL refuses to run as root, so it then runs as this user, which is usually called nobody. */
    private static final int UNPRIVILEGED = 65534;
    private static @Nullable Workspace instance;

    private final Scratch scratch = new Scratch("detsim-pg");
    private final Path root = scratch.root();
    private final boolean isRoot;
    private final String token = UUID.randomUUID().toString();
    private final Installation installation;

    private Workspace(Installations.Source source) throws IOException, InterruptedException {
        try {
            if (root.toString().getBytes(UTF_8).length > LONGEST_ROOT || root.toString().matches(".*[ :].*")) {
                throw new ServerException(
                        "the temporary directory [" + root.getParent() + "] does not suit PostgreSQL: expected at most"
                                + " 50 characters, without spaces or colons. Set java.io.tmpdir to another directory");
            }
            isRoot = Files.getAttribute(root, "unix:uid").equals(0);
            installation = source.install(root);
            scratch.copy(Workspace.class, libraryName("lockstep"), "lockstep.so");
            scratch.copy(Workspace.class, libraryName("passwd"), "passwd.so");
            scratch.copy(Workspace.class, "server.sh", "server.sh");
            if (isRoot) {
                await(new ProcessBuilder("chown", "-R", UNPRIVILEGED + ":" + UNPRIVILEGED, root.toString())
                        .redirectErrorStream(true).start());
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            scratch.delete();
            throw e;
        }
    }

    /** Returns the workspace of this JVM. The first call creates it, which can take seconds. */
    public static synchronized Workspace get() throws IOException, InterruptedException {
        if (instance == null) {
            requirePlatform(System.getProperty("os.name"));
            Installations.Source source = Installations.ofThisMachine().find();
            instance = new Workspace(source);
            Path script = instance.script();
            // The templates fit only the server that has created them.
            PerBuild.require("the installation of PostgreSQL",
                    () -> Files.exists(script) && Installations.ofThisMachine().finds(source));
        }
        return instance;
    }

    static void requirePlatform(String system) throws ServerException {
        if (!system.equals("Linux")) {
            throw new ServerException("detsim-postgres does not run on [" + system
                    + "]: expected Linux. Run the test in a Linux container");
        }
        if (Workspace.class.getResource(libraryName("lockstep")) == null) {
            throw new ServerException(
                    "this jar of detsim-postgres has no library for the processor [" + System.getProperty("os.arch")
                            + "]: build detsim on this machine with mvn -Pinstall");
        }
    }

    private static String libraryName(String base) {
        return base + "-" + System.getProperty("os.arch") + ".so";
    }

    /** Waits for a program that prepares a data directory, and throws if it has failed. */
    void await(Process process) throws IOException, InterruptedException {
        String output = Programs.output(process);
        if (process.exitValue() != 0) {
            throw new ServerException("cannot create a database with the PostgreSQL in [" + installation.bin() + "]. "
                    + (isRoot ? "Under root, it runs as user " + UNPRIVILEGED
                            + ", who must be able to read that directory and java.io.tmpdir. " : "")
                    + "Fix this problem, or select another server with " + Installations.PROPERTY + ":\n"
                    + output.strip());
        }
    }

    /** Starts a program as the server's user. It gets a session of its own, so that Ctrl-C cannot keep it from cleaning up. */
    Process start(List<String> program) throws IOException {
        return builder(program).start();
    }

    /** Starts a program that prepares a data directory, and needs a name for its user. */
    Process startWithUserName(List<String> program) throws IOException {
        var builder = builder(program);
        builder.environment().put("LD_PRELOAD", root.resolve("passwd.so").toString());
        return builder.start();
    }

    ProcessBuilder builder(List<String> program) {
        var command = new ArrayList<>(List.of("setsid"));
        if (isRoot) {
            command.addAll(List.of("setpriv", "--reuid=" + UNPRIVILEGED, "--regid=" + UNPRIVILEGED, "--clear-groups"));
        }
        command.addAll(program);
        var builder = new ProcessBuilder(command).directory(root.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("TZ", "UTC");
        builder.environment().put("LOCKSTEP_TOKEN", token);
        return builder;
    }

    /** Returns the major version of the server, such as 17. */
    public int majorVersion() {
        return installation.major();
    }

    /** Returns the text that a data directory must hold for the library to accept it. */
    String token() {
        return token;
    }

    Path newDirectory() {
        return scratch.newDirectory();
    }

    Path script() {
        return root.resolve("server.sh");
    }

    Path library() {
        return root.resolve("lockstep.so");
    }

    Installation installation() {
        return installation;
    }
}
