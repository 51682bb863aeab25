package dev.detsim.fs.jdk;

import dev.detsim.EscapeError;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.random.Draws;
import dev.detsim.fs.model.Page;
import dev.detsim.fs.model.PageStore;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pages of one world's disks. They are on the heap until the disks of all worlds fill their share of it, and then in a
 * {@link ScratchFile}. The location of a page depends on the garbage collector and on other worlds, so a run must not notice it.
 *
 * <p>The use of the heap is estimated: a weak reference to one page stands for all bytes since the previous such page. A world with
 * small files takes no sample, and so touches no shared state.
 */
final class SpillingStore implements PageStore {
    /** Average number of bytes between two samples. */
    private static final int SAMPLE_BYTES = 1 << 18;

    private final Quota heap;
    private final ScratchFile file;
    private final List<Reference<Object>> samples = new ArrayList<>(0);
    private long unsampled;
    private long interval = SAMPLE_BYTES;
    /** The part of the file that new pages go to; null while they go to the heap. */
    private ScratchFile.@Nullable Extent extent;

    /** The quotas of the JVM. */
    private static final class Shared {
        private static final long MAX_HEAP = RealMode.get(() -> Runtime.getRuntime().maxMemory());
        static final Quota HEAP = new Quota(MAX_HEAP / 8);
        /** A page in a file still needs up to 100 bytes of heap, and three times as much during a power failure. */
        static final Quota FILES = new Quota(MAX_HEAP * 8);
    }

    /** Creates a store that uses the JVM's quotas. It passes an error to {@code onFull} before it throws that error. */
    SpillingStore(Consumer<EscapeError> onFull) {
        this(Shared.HEAP, Shared.FILES, onFull);
    }

    SpillingStore(Quota heap, Quota files, Consumer<EscapeError> onFull) {
        this.heap = heap;
        file = new ScratchFile(files, onFull);
    }

    /** A part of a page is only saved for an unsynced write, and a disk keeps a bounded number of those. */
    @Override
    public Page allocate(int size) {
        if (extent != null && extent.isFull()) {
            RealMode.run(this::chooseLocation);
        }
        if (extent != null && size == Page.SIZE) {
            return extent.nextPage();
        }
        Page page = Page.onHeap(size);
        unsampled += size;
        if (unsampled >= interval) {
            RealMode.run(() -> sample(page));
        }
        return page;
    }

    /** The interval varies, because a fixed one could meet only the short-lived pages of a regular pattern. */
    private void sample(Page page) {
        samples.add(heap.claim(page, unsampled));
        unsampled = 0;
        interval = SAMPLE_BYTES / 2L + Math.floorMod(Draws.mix(samples.size()), SAMPLE_BYTES);
        if (extent == null) {
            chooseLocation();
        }
    }

    private void chooseLocation() {
        extent = heap.hasRoom() ? null : file.newExtent();
    }

    /** Returns the length of the real file in bytes. */
    long fileSize() {
        return file.size();
    }

    /** Gives back the memory and the disk space of all pages, at the end of the world. */
    void close() {
        RealMode.run(() -> {
            samples.forEach(Reference::clear);
            file.close();
        });
    }
}
