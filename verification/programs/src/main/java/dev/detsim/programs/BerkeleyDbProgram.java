package dev.detsim.programs;

import com.sleepycat.je.Cursor;
import com.sleepycat.je.Database;
import com.sleepycat.je.DatabaseConfig;
import com.sleepycat.je.DatabaseEntry;
import com.sleepycat.je.Environment;
import com.sleepycat.je.EnvironmentConfig;
import com.sleepycat.je.LockMode;
import com.sleepycat.je.OperationStatus;
import com.sleepycat.je.Transaction;
import java.nio.charset.StandardCharsets;
import java.util.StringJoiner;

/** Berkeley DB in Java: two threads put pairs into a tree on disk, in transactions of which some are given up. */
public final class BerkeleyDbProgram implements Program {
    @Override
    public String run(long seed) throws Exception {
        try (Disk disk = Disk.empty();
                Environment environment = new Environment(disk.path().toFile(),
                        EnvironmentConfig.DEFAULT.setAllowCreate(true).setTransactional(true));
                Database database = environment.openDatabase(null, "pairs",
                        DatabaseConfig.DEFAULT.setAllowCreate(true).setTransactional(true))) {
            Crew.all(2, member -> put(environment, database, member, seed));
            environment.sync();
            return pairs(database);
        }
    }

    private static int put(Environment environment, Database database, int member, long seed) {
        for (int i = 0; i < 6; i++) {
            Transaction transaction = environment.beginTransaction(null, null);
            database.put(transaction, entry(member + "." + i), entry(Long.toString(seed * i)));
            if ((seed + i) % 3 == 0) {
                transaction.abort();
            } else {
                transaction.commit();
            }
        }
        return member;
    }

    private static DatabaseEntry entry(String text) {
        return new DatabaseEntry(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String pairs(Database database) {
        StringJoiner pairs = new StringJoiner(" ");
        DatabaseEntry key = new DatabaseEntry();
        DatabaseEntry value = new DatabaseEntry();
        try (Cursor cursor = database.openCursor(null, null)) {
            while (cursor.getNext(key, value, LockMode.DEFAULT) == OperationStatus.SUCCESS) {
                pairs.add(text(key) + "=" + text(value));
            }
        }
        return pairs.toString();
    }

    private static String text(DatabaseEntry entry) {
        return new String(entry.getData(), StandardCharsets.UTF_8);
    }
}
