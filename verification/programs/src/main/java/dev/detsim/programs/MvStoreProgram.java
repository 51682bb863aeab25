package dev.detsim.programs;

import java.nio.file.Path;
import java.util.List;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

/** The storage of H2, without the database: a tree whose versions are written one after another. */
public final class MvStoreProgram implements Store {
    @Override
    public Numbers open(Path directory) {
        MVStore store = new MVStore.Builder().fileName(directory.resolve("numbers.mv").toString()).autoCommitDisabled()
                .open();
        // Of versions in reused space it forgets some when it was not closed: see verification/findings/h2-forgets-commits.sh
        store.setReuseSpace(false);
        return new Tree(store, store.openMap("numbers"));
    }

    /** A tree with the numbers as keys. */
    private record Tree(MVStore store, MVMap<Long, String> map) implements Numbers {
        @Override
        public void add(long number) {
            map.put(number, "x".repeat((int) number * 10));
            commit();
        }

        @Override
        public void removeFirst() {
            map.remove(map.firstKey());
            commit();
        }

        private void commit() {
            store.commit();
            store.sync();
        }

        @Override
        public List<Long> all() {
            return List.copyOf(map.keyList());
        }

        @Override
        public void close() {
            store.close();
        }
    }
}
