package dev.detsim.core.world.diagnostics;

import dev.detsim.Race;
import dev.detsim.core.vm.SimThread;

/** Puts a data race that the hooks have found into the words of its world. */
final class FoundRace {
    private FoundRace() {
    }

    static Race of(long seed, DetsimRace found) {
        return new Race(seed, found.memory(), access(found.first()), access(found.second()));
    }

    /** A lambda has the name of the method in which it stands. */
    private static Race.Access access(DetsimRace.Access access) {
        SimThread t = (SimThread) access.thread();
        String place = access.place().replaceFirst("\\.lambda\\$(\\w+)\\$\\d+\\(", ".$1(");
        return new Race.Access(t.process.host().name() + '/' + t.name(), place, access.writes());
    }
}
