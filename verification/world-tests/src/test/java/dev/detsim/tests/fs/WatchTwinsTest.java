package dev.detsim.tests.fs;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.tests.thread.Until;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A watch service tells what happens in a directory, as soon as it does. */
class WatchTwinsTest {
    private static Path directory() throws IOException {
        return Files.createTempDirectory("watched");
    }

    private static WatchService service() throws IOException {
        return FileSystems.getDefault().newWatchService();
    }

    /** The events until one is about {@code last}, without repetitions. */
    private static List<String> until(WatchService service, String last) throws InterruptedException {
        List<String> seen = new ArrayList<>();
        while (seen.isEmpty() || !seen.getLast().endsWith(last)) {
            WatchKey key = service.take();
            for (WatchEvent<?> event : key.pollEvents()) {
                String text = event.kind() + " " + event.context();
                if (seen.isEmpty() || !seen.getLast().equals(text)) {
                    seen.add(text);
                }
            }
            key.reset();
        }
        return seen;
    }

    @TwinTest(seeds = 3)
    void namesThatComeAndGoAreTold() throws Exception {
        Path d = directory();
        try (WatchService service = service()) {
            d.register(service, ENTRY_CREATE, ENTRY_DELETE);
            Files.writeString(d.resolve("a"), "text");
            Files.move(d.resolve("a"), d.resolve("b"));
            Files.createLink(d.resolve("c"), d.resolve("b"));
            Files.createSymbolicLink(d.resolve("d"), d.resolve("b"));
            Files.delete(d.resolve("b"));
            Files.createDirectory(d.resolve("end"));
            assertThat(until(service, "end")).containsExactly("ENTRY_CREATE a", "ENTRY_DELETE a", "ENTRY_CREATE b",
                    "ENTRY_CREATE c", "ENTRY_CREATE d", "ENTRY_DELETE b", "ENTRY_CREATE end");
        }
    }

    @TwinTest(seeds = 3)
    void changesOfFilesAreTold() throws Exception {
        Path d = directory();
        Path file = Files.writeString(d.resolve("file"), "text");
        Files.writeString(d.resolve("unread"), "text");
        try (WatchService service = service()) {
            d.register(service, ENTRY_CREATE, ENTRY_MODIFY);
            Files.readString(d.resolve("unread"));
            Files.writeString(file, "other");
            Files.createFile(d.resolve("end"));
            assertThat(until(service, "end")).containsExactly("ENTRY_MODIFY file", "ENTRY_CREATE end");
        }
    }

    /** inotify(7) does not tell of them. */
    @TwinTest(seeds = 3)
    void storesIntoMappedFilesAreNotTold() throws Exception {
        Path d = directory();
        try (WatchService service = service();
                FileChannel file = FileChannel.open(d.resolve("file"), CREATE, READ, WRITE)) {
            MappedByteBuffer map = file.map(MapMode.READ_WRITE, 0, 10);
            d.register(service, ENTRY_CREATE, ENTRY_MODIFY);
            map.put(0, (byte) 1);
            map.force();
            assertThat(file.read(ByteBuffer.allocate(1))).isEqualTo(1);
            Files.createFile(d.resolve("end"));
            assertThat(until(service, "end")).containsExactly("ENTRY_CREATE end");
        }
    }

    @TwinTest(seeds = 3)
    void eachDirectoryHasAKeyOfItsOwn() throws Exception {
        Path one = directory();
        Path other = directory();
        try (WatchService service = service()) {
            WatchKey key = one.register(service, ENTRY_CREATE);
            assertThat(one.register(service, ENTRY_CREATE)).isSameAs(key);
            assertThat(other.register(service, ENTRY_CREATE)).isNotSameAs(key);
            Files.createFile(one.resolve("new"));
            assertThat(service.take()).isSameAs(key);
            assertThat(key.watchable()).isEqualTo(one);
            assertThat(service.poll()).isNull();
            assertThat(key.reset()).isTrue();
            assertThat(key.pollEvents()).hasSize(1);
        }
    }

    @TwinTest(seeds = 3)
    void aKeyEndsWithItsDirectoryOrWhenItIsCancelled() throws Exception {
        Path d = directory();
        try (WatchService service = service()) {
            WatchKey cancelled = d.register(service, ENTRY_CREATE);
            cancelled.cancel();
            assertThat(cancelled.isValid()).isFalse();
            WatchKey key = d.register(service, ENTRY_CREATE);
            Files.delete(d);
            assertThat(service.take()).isSameAs(key);
            assertThat(key.reset()).isFalse();
        }
    }

    @TwinTest(seeds = 3)
    void closingWakesWhoWaits() throws Exception {
        WatchService service = service();
        WatchKey key = directory().register(service, ENTRY_CREATE);
        CompletableFuture<Throwable> end = new CompletableFuture<>();
        Thread waiter = new Thread(() -> {
            try {
                end.complete(new AssertionError(String.valueOf(service.take())));
            } catch (InterruptedException | ClosedWatchServiceException e) {
                end.complete(e);
            }
        });
        waiter.start();
        Until.state(waiter, Thread.State.WAITING);
        service.close();
        assertThat(end.get()).isInstanceOf(ClosedWatchServiceException.class);
        assertThat(key.isValid()).isFalse();
        assertThatThrownBy(service::poll).isInstanceOf(ClosedWatchServiceException.class);
    }

    @TwinTest(seeds = 3)
    void nothingComesIfNothingHappens() throws Exception {
        Path file = Files.createFile(directory().resolve("file"));
        try (WatchService service = service()) {
            assertThatThrownBy(() -> file.register(service, ENTRY_CREATE)).isInstanceOf(NotDirectoryException.class);
            file.getParent().register(service, ENTRY_CREATE);
            Files.createFile(directory().resolve("elsewhere"));
            assertThat(service.poll(20, TimeUnit.MILLISECONDS)).isNull();
        }
    }
}
