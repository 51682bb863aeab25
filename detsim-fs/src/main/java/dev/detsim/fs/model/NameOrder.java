package dev.detsim.fs.model;

import dev.detsim.core.random.Draws;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/** The order in which ext4 lists a directory: by hashes with a seed of the disk, so that a new or removed name does not move the others. */
final class NameOrder {
    private NameOrder() {
    }

    /** Sorts the names. It asks for the seed only if they can have several orders, because that counts as an input of the program. */
    static List<String> of(Set<String> names, LongSupplier hashSeed) {
        if (names.size() < 2) {
            return List.copyOf(names);
        }
        long key = hashSeed.getAsLong();
        Comparator<String> byHash = Comparator.comparingLong(name -> Draws.mix(Draws.key(key, name)));
        return names.stream().sorted(byHash.thenComparing(Comparator.naturalOrder())).toList();
    }
}
