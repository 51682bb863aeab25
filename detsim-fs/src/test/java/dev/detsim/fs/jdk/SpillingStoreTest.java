package dev.detsim.fs.jdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.DiskProfile;
import dev.detsim.EscapeError;
import dev.detsim.fs.model.Disk;
import dev.detsim.fs.model.HostTree;
import dev.detsim.fs.model.OpenFile;
import dev.detsim.fs.model.OpenFlags;
import dev.detsim.fs.model.Page;
import dev.detsim.fs.model.PageStore;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** A disk behaves the same wherever its pages are, and gives their space back. */
@Tag("slow")
class SpillingStoreTest {
    private static final int MB = 1 << 20;

    private final List<EscapeError> failures = new ArrayList<>();
    private final Quota heap = new Quota(MB);
    private final Quota files = new Quota(16 * MB);
    private final SpillingStore store = new SpillingStore(heap, files, failures::add);

    @AfterEach
    void close() {
        store.close();
    }

    private static Disk disk(PageStore pages) {
        return new Disk(HostTree.EMPTY, pages, _ -> {}, () -> 1);
    }

    private static OpenFile open(Disk disk, String path) {
        return Objects.requireNonNull(disk.open(path, OpenFlags.O_RDWR | OpenFlags.O_CREAT, 0666, 0).file());
    }

    private static OpenFile write(Disk disk, String path, int megabytes) {
        OpenFile file = open(disk, path);
        for (int i = 0; i < megabytes; i++) {
            assertThat(file.write(ByteBuffer.allocate(MB), 0)).isEqualTo(MB);
        }
        return file;
    }

    /** Returns a hash of a file after each of many random calls, faults and power failures. */
    private static List<Integer> history(PageStore pages, long seed) {
        var random = new Random(seed);
        Disk disk = disk(pages);
        disk.profile(List.of(DiskProfile.values()).get(random.nextInt(DiskProfile.values().length)));
        var hashes = new ArrayList<Integer>();
        for (int i = 0; i < 100; i++) {
            OpenFile file = open(disk, "/data");
            byte[] bytes = new byte[1 + random.nextInt(random.nextBoolean() ? 100 : 20_000)];
            random.nextBytes(bytes);
            int position = random.nextInt(40_000);
            switch (random.nextInt(12)) {
                case 0 -> file.truncate(position, 0);
                case 1 -> file.sync();
                case 2 -> file.loseBytes(0, position);
                case 3 -> file.misdirectPage(0, position, random::nextInt);
                case 4 -> file.flip(position, 3);
                case 5 -> disk.powerLost((low, high) -> random.nextInt(low, high + 1));
                default -> file.write(ByteBuffer.wrap(bytes), position, 0);
            }
            ByteBuffer all = ByteBuffer.allocate(60_000);
            file.read(all, 0);
            hashes.add(all.flip().hashCode());
        }
        return hashes;
    }

    /** The seeds write more than the quota, so later ones get extents with the bytes of earlier ones. */
    @Test
    void pagesInTheFileBehaveLikeThoseOnTheHeap() {
        var noHeap = new SpillingStore(new Quota(0), new Quota(4 * MB), failures::add);
        for (int seed = 0; seed < 30; seed++) {
            assertThat(history(noHeap, seed)).isEqualTo(history(Page::onHeap, seed));
        }
        assertThat(noHeap.fileSize()).isEqualTo(4 * MB);
        noHeap.close();
    }

    @Test
    void smallFilesNeedNoRealFile() {
        open(disk(store), "/small").write(ByteBuffer.allocate(MB / 2), 0);
        assertThat(store.fileSize()).isZero();
    }

    @Test
    void theSpaceOfDeletedFilesIsReused() {
        Disk disk = disk(store);
        OpenFile other = open(disk, "/other");
        for (int i = 0; i < 5; i++) {
            write(disk, "/large", 10).sync();
            disk.unlink("/large", 0);
            other.sync();
        }
        assertThat(store.fileSize()).isBetween(8L * MB, 16L * MB);
    }

    @Test
    void tooMuchFailsTheRunAndItsEndFreesTheQuotas() {
        Disk disk = disk(store);
        assertThatThrownBy(() -> write(disk, "/large", 20)).hasMessageContainingAll("more than 16 MB", "-Xmx")
                .isSameAs(failures.getFirst());
        assertThat(List.of(heap.hasRoom(), files.hasRoom())).containsOnly(false);
        store.close();
        assertThat(List.of(heap.hasRoom(), files.hasRoom())).containsOnly(true);
        assertThat(disk.writtenBytes()).isGreaterThan(16 * MB);
    }

    @Test
    void anInterruptDoesNotCloseTheFile() {
        Thread.currentThread().interrupt();
        try {
            write(disk(store), "/large", 3);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(store.fileSize()).isPositive();
    }

    /** A file without a name cannot outlive a JVM that is killed. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void theRealFileHasNoNameAndIsClosedAtTheEnd() {
        List<String> before = scratchFiles().toList();
        write(disk(store), "/large", 3);
        assertThat(scratchFiles().filter(file -> !before.contains(file))).singleElement().asString()
                .endsWith(" (deleted)");
        store.close();
        assertThat(scratchFiles()).isSubsetOf(before);
    }

    private static Stream<String> scratchFiles() {
        return Stream.of(Objects.requireNonNull(new File("/proc/self/fd").listFiles())).map(link -> {
            try {
                return Files.readSymbolicLink(link.toPath()).toString();
            } catch (IOException closedMeanwhile) {
                return "";
            }
        }).filter(target -> target.contains("detsim-disk"));
    }
}
