package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A parallel stream looks into a set whether a name was there, and adds it if not: two threads do so at once. */
final class StatefulStream {
    private static final List<String> NAMES = List.of("ann", "bob", "ann", "bob");

    private StatefulStream() {
    }

    static void wrong() {
        Set<String> seen = Collections.synchronizedSet(new HashSet<>());
        check(NAMES.parallelStream().filter(name -> {
            boolean isNew = !seen.contains(name);
            seen.add(name);
            return isNew;
        }).count());
    }

    static void right() {
        Set<String> seen = Collections.synchronizedSet(new HashSet<>());
        check(NAMES.parallelStream().filter(seen::add).count());
    }

    private static void check(long names) {
        Crew.check(names == 2, "a name is there twice");
    }
}
