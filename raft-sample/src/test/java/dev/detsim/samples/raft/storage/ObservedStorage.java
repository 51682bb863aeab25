package dev.detsim.samples.raft.storage;

import dev.detsim.api.Detsim;
import java.io.IOException;
import java.nio.file.Path;

/** The real storage, with a mark at the place that only a torn write reaches. The sample's main code does not depend on detsim. */
public final class ObservedStorage {
    private ObservedStorage() {
    }

    /** Opens the storage in a directory. */
    public static RaftStorage open(Path directory) throws IOException {
        return new FileStorage(directory, new Safeguards() {
            @Override
            void dropsTornRecord(Path file, int position) {
                Detsim.reachable("recovery drops a torn record");
            }
        });
    }
}
