package dev.detsim.core.trace;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/** A real file that gets all events of a run: a picture if its name ends in {@code .html}, else a table. */
final class EventFile {
    /** Found by name, because a service loader would open each jar of the class path. */
    private static final String VIEWER = "dev.detsim.runner.output.viewer.EventPicture";
    private final Path path;
    private final EventFormat format;
    private final BufferedWriter out;

    /** Opens the file. Call it before the world starts, because it loads classes and resources. */
    EventFile(String file) {
        path = Path.of(file);
        Class<? extends EventFormat> viewer = file.toLowerCase(Locale.ROOT).endsWith(".html") ? findViewer() : null;
        try {
            out = new BufferedWriter(new OutputStreamWriter(Files.newOutputStream(path), UTF_8)); // takes any text
            format = viewer == null ? new EventTable(out) : create(viewer, out);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private Class<? extends EventFormat> findViewer() {
        try {
            return Class.forName(VIEWER).asSubclass(EventFormat.class);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot write the trace viewer [" + path + """
                    ]: expected dev.detsim:detsim-runner on the class path. Add that dependency, or choose a file \
                    name that does not end in .html to get the events as text.""", e);
        }
    }

    private static EventFormat create(Class<? extends EventFormat> viewer, Appendable out) throws IOException {
        try {
            return viewer.getConstructor(Appendable.class).newInstance(out);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw new IllegalStateException("cannot create the trace viewer [" + VIEWER + "]", e);
        }
    }

    private UncheckedIOException failed(IOException e) {
        return new UncheckedIOException(
                "cannot write the event file [" + path + "]: expected a writable file in an existing directory", e);
    }

    /** Writes an event. Call it in real mode or outside a world, so that the world does not see the file. */
    void add(TraceEvent e) {
        try {
            format.add(e);
        } catch (IOException broken) {
            throw failed(broken);
        }
    }

    void close(Ending ending) {
        DetsimMode.enterReal();
        try (out) {
            format.end(ending);
        } catch (IOException e) {
            throw failed(e);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
