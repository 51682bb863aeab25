package dev.detsim.core.world.handling;

import java.util.ArrayList;
import java.util.List;

/** Counts the rows in the batches of JDBC statements, which JDBC does not reveal. Use it in real mode. */
@SuppressWarnings("ReferenceEquality") // The program's equals and hashCode methods must not run.
final class Batches {
    private final List<Batch> pending = new ArrayList<>();

    private static final class Batch {
        final Object statement;
        int rows;

        Batch(Object statement) {
            this.statement = statement;
        }
    }

    void addRow(Object statement) {
        int index = indexOf(statement);
        if (index < 0) {
            pending.add(new Batch(statement));
        }
        (index < 0 ? pending.getLast() : pending.get(index)).rows++;
    }

    /** Forgets a statement's batch, and returns the number of its rows. */
    int take(Object statement) {
        int index = indexOf(statement);
        return index < 0 ? 0 : pending.remove(index).rows;
    }

    private int indexOf(Object statement) {
        int index = pending.size() - 1;
        while (index >= 0 && pending.get(index).statement != statement) {
            index--;
        }
        return index;
    }
}
