package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.jvm.ErrorSearch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A resource that the main code opens through a library can leak. One that is kept for later use is no leak. */
@Tag("slow")
class LibraryResourcesTest {
    @Test
    void onlyTheBrokenProgramsLeak() {
        var reports = ErrorSearch.reports(Samples.class, LibraryPrograms.class);

        for (String broken : List.of("leaksASocket", "leaksAListener", "leaksADownload", "leaksInClose")) {
            assertThat(reports.remove(broken)).as(broken).contains("the socket is never closed");
        }
        assertThat(reports.remove("leaksAChannel")).contains("is never closed");
        assertThat(reports).isEqualTo(Map.of("closesASocket", "", "downloads", "", "keepsASocket", ""));
    }

    static final class Samples {
        private static Path file() throws IOException {
            return Files.createTempDirectory("library").resolve("file");
        }

        private static int server() throws IOException {
            var server = HttpServer.create(new InetSocketAddress(0), 0);
            server.createContext("/", exchange -> {
                exchange.sendResponseHeaders(200, 2);
                exchange.getResponseBody().write(new byte[2]);
                exchange.close();
            });
            server.start();
            return server.getAddress().getPort();
        }

        @Simulation
        void leaksASocket() throws IOException {
            LibraryPrograms.leakSocket(server(), file());
        }

        @Simulation
        void closesASocket() throws IOException {
            LibraryPrograms.closeSocket(server(), file());
        }

        @Simulation
        void leaksAListener() throws IOException {
            LibraryPrograms.leakListener(file());
        }

        @Simulation
        void leaksAChannel() throws IOException {
            LibraryPrograms.leakChannel(file());
        }

        @Simulation
        void leaksADownload() throws IOException {
            LibraryPrograms.leakDownload(URI.create("http://localhost:" + server()), file());
        }

        @Simulation
        void downloads() throws IOException {
            LibraryPrograms.download(URI.create("http://localhost:" + server()), file());
        }

        /** Only a run with a fault has the socket. */
        @Simulation
        void keepsASocket() throws IOException {
            new LibraryPrograms.Reporter().save(server(), file());
        }

        @Simulation
        void leaksInClose() throws IOException {
            new LibraryPrograms.Session(server(), file()).close();
        }
    }
}
