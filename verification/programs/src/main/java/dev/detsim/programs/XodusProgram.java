package dev.detsim.programs;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import jetbrains.exodus.bindings.LongBinding;
import jetbrains.exodus.bindings.StringBinding;
import jetbrains.exodus.env.Cursor;
import jetbrains.exodus.env.Environment;
import jetbrains.exodus.env.EnvironmentConfig;
import jetbrains.exodus.env.Environments;
import jetbrains.exodus.env.StoreConfig;
import jetbrains.exodus.env.Transaction;

/** Transactions in a tree by Xodus, which is written as a log in many files. */
public final class XodusProgram implements Store {
    private static final int PAGE_BYTES = 4096;
    private static final int FILE_KILOBYTES = 16;

    @Override
    public Numbers open(Path directory) {
        Environment environment = Environments.newInstance(directory.toFile(),
                new EnvironmentConfig().setLogDurableWrite(true).setLogCachePageSize(PAGE_BYTES)
                        .setLogFileSize(FILE_KILOBYTES));
        return new Tree(environment, environment.computeInTransaction(
                transaction -> environment.openStore("numbers", StoreConfig.WITHOUT_DUPLICATES, transaction)));
    }

    /** A tree with the numbers as keys. */
    private record Tree(Environment environment, jetbrains.exodus.env.Store store) implements Numbers {
        @Override
        public void add(long number) {
            environment.executeInTransaction(transaction -> store.put(transaction, LongBinding.longToEntry(number),
                    StringBinding.stringToEntry("x".repeat((int) number * 10))));
        }

        @Override
        public void removeFirst() {
            environment.executeInTransaction(transaction -> store.delete(transaction,
                    LongBinding.longToEntry(numbers(transaction).getFirst())));
        }

        @Override
        public List<Long> all() {
            return environment.computeInReadonlyTransaction(this::numbers);
        }

        private List<Long> numbers(Transaction transaction) {
            List<Long> numbers = new ArrayList<>();
            try (Cursor cursor = store.openCursor(transaction)) {
                while (cursor.getNext()) {
                    numbers.add(LongBinding.entryToLong(cursor.getKey()));
                }
            }
            return numbers;
        }

        @Override
        public void close() {
            environment.close();
        }
    }
}
