package dev.detsim.programs;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.lmdbjava.ByteArrayProxy;
import org.lmdbjava.CursorIterable.KeyVal;
import org.lmdbjava.Dbi;
import org.lmdbjava.DbiFlags;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;
import org.lmdbjava.Txn;

/** A tree of LMDB, whose C code reads its file as memory. */
public final class LmdbProgram implements Store {
    private static final long MOST_BYTES = 1 << 20;
    private final EnvFlags[] settings;

    /** With settings that lose nothing. */
    public LmdbProgram() {
        this(new EnvFlags[0]);
    }

    /** With these settings. */
    LmdbProgram(EnvFlags... settings) {
        this.settings = settings;
    }

    @Override
    public Numbers open(Path directory) {
        Env<byte[]> environment = Env.create(ByteArrayProxy.PROXY_BA).setMapSize(MOST_BYTES).setMaxDbs(1)
                .open(directory.toFile(), settings);
        return new Tree(environment, environment.openDbi("numbers", DbiFlags.MDB_CREATE));
    }

    /** An entry for each number. */
    private record Tree(Env<byte[]> environment, Dbi<byte[]> numbers) implements Numbers {
        private static byte[] bytes(long number, int length) {
            return ByteBuffer.allocate(length).putLong(number).array();
        }

        @Override
        public void add(long number) {
            numbers.put(bytes(number, Long.BYTES), bytes(number, Long.BYTES + (int) number * 10));
        }

        @Override
        public void removeFirst() {
            numbers.delete(bytes(all().getFirst(), Long.BYTES));
        }

        @Override
        public List<Long> all() {
            List<Long> found = new ArrayList<>();
            try (Txn<byte[]> read = environment.txnRead(); var entries = numbers.iterate(read)) {
                for (KeyVal<byte[]> each : entries) {
                    found.add(ByteBuffer.wrap(each.key()).getLong());
                }
            }
            return found;
        }

        @Override
        public void close() {
            environment.close();
        }
    }
}
