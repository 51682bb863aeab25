package dev.detsim.samples.raft.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.slf4j.LoggerFactory;

/** What keeps a journal's promises when the power fails. Not final: tests leave out one thing or another, and must find that. */
class Safeguards {
    /** Returns when the file's bytes are on disk. */
    void force(Path file, FileChannel channel) throws IOException {
        channel.force(false);
    }

    /** Returns when the names in the directory are: forcing a file says nothing about its name (fsync(2)). */
    void forceNames(Path directory) throws IOException {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    /** Shows whether all bytes of a frame got to the disk: its length may have without them. */
    Checksum checksum() {
        return new CRC32C();
    }

    /** Reports that recovery drops a last record whose checksum is wrong. */
    void dropsTornRecord(Path file, int position) {
        LoggerFactory.getLogger(Journal.class).warn("{}: dropping a torn record at byte {}", file, position);
    }
}
