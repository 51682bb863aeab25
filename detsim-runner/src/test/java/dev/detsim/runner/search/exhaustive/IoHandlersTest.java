package dev.detsim.runner.search.exhaustive;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.io.UnsupportedEncodingException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IoHandlersTest {
    @Test
    void listsOnlyTheHandlersThatAnInjectedErrorCanReach(@TempDir Path output) throws IOException {
        try (var file = requireNonNull(Sample.class.getResourceAsStream("IoHandlersTest$Sample.class"))) {
            Files.copy(file, output.resolve("Sample.class"));
        }

        assertThat(new IoHandlers(Sample.class.getClassLoader()).in(output.toString()))
                .extracting(StackTraceElement::getMethodName)
                .containsExactlyInAnyOrder("anyStream", "opens", "unchecked");
    }

    static final class Sample {
        private Sample() {
        }

        static int anyStream(InputStream in) {
            try {
                return in.read();
            } catch (IOException e) {
                return -1;
            }
        }

        static Object opens(String name) {
            try {
                return new FileInputStream(name);
            } catch (FileNotFoundException e) {
                return e;
            }
        }

        static long unchecked(Stream<String> lines) {
            try {
                return lines.count();
            } catch (UncheckedIOException e) {
                return -1;
            }
        }

        @SuppressWarnings("JdkObsolete") // Only this overload declares the exception.
        static String encodes(String text) {
            try {
                return URLEncoder.encode(text, "Shift_JIS");
            } catch (UnsupportedEncodingException e) {
                return text;
            }
        }

        static Object parses(URI link) {
            try {
                return link.toURL();
            } catch (IOException e) {
                return e;
            }
        }

        static int inMemory(StringReader in) {
            try {
                return in.read();
            } catch (IOException e) {
                return -1;
            }
        }

        static long missing(Path file) throws IOException {
            try {
                return Files.size(file);
            } catch (NoSuchFileException e) {
                return -1;
            }
        }
    }
}
