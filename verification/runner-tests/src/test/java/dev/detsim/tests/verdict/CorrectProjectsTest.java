package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Correct projects that get no finding and no warning. */
@Tag("slow")
class CorrectProjectsTest {
    private static final String STUB = """
            import java.net.*;
            import java.nio.file.Path;

            class Stub {
                static void serve(ServerSocket server) {
                    try {
                        while (true) {
                            try (var client = server.accept()) { client.getOutputStream().write(1); }
                        }
                    } catch (java.io.IOException closed) {
                    }
                }
            }
            class ClientTest {
                @Test void reads(@org.junit.jupiter.api.io.TempDir Path directory) throws Exception {
                    assertEquals(Path.of(System.getProperty("java.io.tmpdir")), directory.getParent());
                    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                        Thread.ofPlatform().daemon().start(() -> Stub.serve(server));
                        try (var socket = new Socket(server.getInetAddress(), server.getLocalPort())) {
                            socket.setSoTimeout(5000);
                            assertEquals(1, socket.getInputStream().read());
                        }
                    }
                }
            }
            """;
    private static final String LOADER = """
            class Plugin {}
            class Loader extends ClassLoader {
                @Override public Class<?> loadClass(String name) throws ClassNotFoundException {
                    return super.loadClass(name);
                }
                void definePlugin() throws Exception {
                    byte[] code = Loader.class.getResourceAsStream("Plugin.class").readAllBytes();
                    defineClass(null, code, 0, code.length);
                }
            }
            class Plugins {
                @Simulation void passes(Sim sim) throws Exception {
                    new Loader().definePlugin();
                    dev.detsim.api.Detsim.escape("reads a key", () -> 1);
                }
                @Simulation void fails(Sim sim) throws Exception {
                    passes(sim);
                    fail("broken");
                }
            }
            """;

    @TempDir
    Path home;

    @Test
    void aStubIsNoMainCodeUnlessItsClassIsNamed() throws Exception {
        Build.compile(home, STUB);
        Path tests = Files.move(home.resolve("classes"), home.resolve("test-classes"));
        var search = Build.of(home, List.of("sample.ClientTest")).with("enumerate=error-handling", "seeds=1");
        var results = Build.runInChildJvm(
                List.of("-cp", tests + File.pathSeparator + System.getProperty("java.class.path"),
                        "-Djava.io.tmpdir=" + home),
                List.of(search, search.with("main=library.jar"), search.with("main=sample.Stub")));
        for (var result : results.subList(0, 2)) {
            assertThat(result.expectStatus(0).section(BuildResult.INCOMPLETE)).singleElement().asString()
                    .contains("make no file or socket call in the main code");
        }
        assertThat(ErrorHandlingTest.findings(results.getLast().expectStatus(1)))
                .anyMatch(finding -> finding.matches("failure.*Stub.serve.*"));
    }

    @Test
    void onlyAFailureWarnsThatItsReplayMayDiverge() throws Exception {
        var classPath = Build.compile(home, LOADER);
        var results = Build.runInChildJvm(List.of(classPath.get(0), classPath.get(1), "-XX:+TieredCompilation"),
                List.of(Build.of(home, List.of("sample.Plugins#passes")).with("seeds=2"),
                        Build.of(home, List.of("sample.Plugins#fails")).with("seeds=2")));
        assertThat(results.getFirst().expectStatus(0).output()).contains("[reads a key]").doesNotContain("diverge");
        assertThat(results.getLast().expectStatus(1).output()).contains("A replay may diverge", "loader sample.Loader",
                "so a replay may diverge: [reads a key]");
    }
}
