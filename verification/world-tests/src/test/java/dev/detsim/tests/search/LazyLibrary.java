package dev.detsim.tests.search;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A class that {@link LibraryPointsTest} loads from a jar. It publishes its table before it has filled it. */
public final class LazyLibrary implements IntSupplier {
    private @Nullable List<Integer> table;

    @Override
    public int getAsInt() {
        if (table == null) {
            table = new ArrayList<>();
            table.add(1);
        }
        return table.size();
    }
}
