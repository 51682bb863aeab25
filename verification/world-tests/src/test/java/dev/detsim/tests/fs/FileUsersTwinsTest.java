package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.BufferedWriter;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.FileReader;
import java.io.FileWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.FileLock;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.logging.FileHandler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;

/** What programs do with files by way of other classes of the JDK. */
class FileUsersTwinsTest {
    private final Home home = new Home();

    @TwinTest(seeds = 2)
    void loggingRotatesItsFiles(Seen seen) throws IOException {
        FileHandler handler = new FileHandler(home + "/log%g.txt", 200, 3, false);
        handler.setFormatter(new SimpleFormatter() {
            @Override
            public String format(LogRecord line) {
                return line.getMessage() + "\n";
            }
        });
        for (int i = 0; i < 20; i++) {
            handler.publish(new LogRecord(Level.INFO, "line " + i + " of a log that is turned"));
        }
        home.names(seen);
        handler.close();
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void loggingLocksItsFile(Seen seen) throws IOException {
        FileHandler one = new FileHandler(home + "/app.log", true);
        FileHandler two = new FileHandler(home + "/app.log", true);
        home.names(seen);
        one.close();
        two.close();
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void asynchronousChannelsReadAndWrite(Seen seen) throws Exception {
        try (AsynchronousFileChannel file = AsynchronousFileChannel.open(home.resolve("a"), CREATE, READ, WRITE)) {
            seen.answer(file.write(ByteBuffer.wrap("0123456789".getBytes()), 5).get());
            ByteBuffer to = ByteBuffer.allocate(20);
            CompletableFuture<String> done = new CompletableFuture<>();
            file.read(to, 3, "note", new CompletionHandler<Integer, String>() {
                @Override
                public void completed(Integer result, String attachment) {
                    done.complete(attachment + result);
                }

                @Override
                public void failed(Throwable e, String attachment) {
                    done.completeExceptionally(e);
                }
            });
            seen.answer(done.get());
            seen.answer(file.size());
            file.truncate(7);
            seen.answer(file.size());
            file.force(true);
            seen.answer(file.read(ByteBuffer.allocate(1), 100).get());
            FileLock lock = file.lock(0, 10, false).get();
            seen.answer(Home.failure(() -> file.tryLock(5, 10, true)));
            seen.answer(lock.isValid());
            lock.release();
            seen.answer(file.tryLock(5, 10, true).isShared());
        }
    }

    @TwinTest(seeds = 2)
    void asynchronousChannelsRefuse(Seen seen) throws Exception {
        AsynchronousFileChannel file = AsynchronousFileChannel.open(home.resolve("a"), Set.of(CREATE, WRITE),
                Executors.newFixedThreadPool(2, Thread.ofPlatform().daemon().factory()));
        seen.answer(Home.failure(() -> file.read(ByteBuffer.allocate(1), 0)));
        seen.answer(Home.failure(() -> file.write(ByteBuffer.allocate(1), -1)));
        file.close();
        seen.answer(home.message(() -> file.write(ByteBuffer.allocate(1), 0).get()));
    }

    @TwinTest(seeds = 2)
    void propertiesAndObjectsAreKept(Seen seen) throws Exception {
        Properties properties = new Properties();
        properties.setProperty("key", "välue");
        try (OutputStream out = new FileOutputStream(home.resolve("p").toFile())) {
            properties.storeToXML(out, null);
        }
        Properties read = new Properties();
        try (InputStream in = new FileInputStream(home.resolve("p").toFile())) {
            read.loadFromXML(in);
        }
        seen.answer(read);
        try (ObjectOutputStream out = new ObjectOutputStream(new FileOutputStream(home + "/o"))) {
            out.writeObject(List.of("a", 1, Map.of("b", 2L)));
        }
        try (ObjectInputStream in = new ObjectInputStream(new FileInputStream(home + "/o"))) {
            seen.answer(in.readObject());
        }
    }

    @TwinTest(seeds = 2)
    void textClassesTakeNames(Seen seen) throws IOException {
        try (PrintWriter out = new PrintWriter(home + "/t", "UTF-8"); PrintStream more = new PrintStream(home + "/u")) {
            out.printf("%d %s%n", 7, "ä");
            more.print(3.5);
        }
        try (Scanner in = new Scanner(home.resolve("t"))) {
            seen.answer(in.nextInt() + in.next());
        }
        try (FileWriter out = new FileWriter(home + "/t", true); BufferedWriter lines = new BufferedWriter(out)) {
            lines.write("second");
            lines.newLine();
        }
        try (FileReader in = new FileReader(home + "/t")) {
            seen.answer(in.read());
        }
        seen.answer(Files.readAllLines(home.resolve("t")));
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void jarsAreWrittenAndLoaded(Seen seen) throws Exception {
        Path jar = home.resolve("lib.jar");
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "Main");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new ZipEntry("words.txt"));
            out.write("in a jar".getBytes());
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            seen.answer(file.getManifest().getMainAttributes().getValue("Main-Class"));
        }
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
                InputStream in = loader.getResourceAsStream("words.txt")) {
            seen.answer(new String(in.readAllBytes()));
        }
        try (InputStream in = URI.create("jar:" + jar.toUri() + "!/words.txt").toURL().openStream()) {
            seen.answer(new String(in.readAllBytes()));
        }
        try (FileSystem zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.writeString(zip.getPath("more"), "x");
        }
        try (JarFile file = new JarFile(jar.toFile())) {
            seen.answer(file.stream().map(ZipEntry::getName).sorted().toList());
        }
    }

    @TwinTest(seeds = 2)
    void compressedStreamsAreRead(Seen seen) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(home.resolve("z")))) {
            out.write(new byte[100_000]);
        }
        try (InputStream in = new GZIPInputStream(Files.newInputStream(home.resolve("z")))) {
            seen.answer(in.readAllBytes().length);
        }
        home.names(seen);
    }

    @TwinTest(seeds = 2)
    void fileUrlsAreRead(Seen seen) throws IOException {
        Files.writeString(home.resolve("with space"), "text");
        URL url = home.resolve("with space").toUri().toURL();
        seen.answer(new String(url.openStream().readAllBytes()));
        seen.answer(url.openConnection().getContentLengthLong());
        seen.answer(Home.failure(() -> home.resolve("missing").toUri().toURL().openStream()));
    }
}
