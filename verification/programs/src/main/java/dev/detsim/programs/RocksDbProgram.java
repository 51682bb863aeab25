package dev.detsim.programs;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/** A database of RocksDB that is so small that it soon writes tables, and merges them, in threads of its own. */
public final class RocksDbProgram implements Store {
    private static final int SMALL = 1 << 16;
    /** Bytes of a value, for each number before it. */
    private static final int SIZE = 200;
    private final boolean forced;

    /** With a log that is forced to disk. */
    public RocksDbProgram() {
        this(true);
    }

    /** With a log that may be forced to disk, or not. */
    RocksDbProgram(boolean forced) {
        this.forced = forced;
    }

    @Override
    public Numbers open(Path directory) throws RocksDBException {
        RocksDB.loadLibrary();
        Options options = new Options().setCreateIfMissing(true).setWriteBufferSize(SMALL)
                .setLevel0FileNumCompactionTrigger(2);
        return new Table(RocksDB.open(options, directory.resolve("numbers").toString()), options,
                new WriteOptions().setSync(forced));
    }

    /** An entry for each number. */
    private record Table(RocksDB database, Options options, WriteOptions how) implements Numbers {
        private static byte[] key(long number) {
            return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
        }

        @Override
        public void add(long number) throws RocksDBException {
            database.put(how, key(number), "x".repeat((int) number * SIZE).getBytes(StandardCharsets.US_ASCII));
        }

        @Override
        public void removeFirst() throws RocksDBException {
            database.delete(how, key(all().getFirst()));
        }

        @Override
        public List<Long> all() {
            List<Long> numbers = new ArrayList<>();
            try (RocksIterator each = database.newIterator()) {
                for (each.seekToFirst(); each.isValid(); each.next()) {
                    numbers.add(ByteBuffer.wrap(each.key()).getLong());
                }
            }
            return numbers;
        }

        @Override
        public void close() {
            database.close();
            how.close();
            options.close();
        }
    }
}
