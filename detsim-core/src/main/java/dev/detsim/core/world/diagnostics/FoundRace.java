package dev.detsim.core.world.diagnostics;

import dev.detsim.Race;
import dev.detsim.core.vm.SimThread;

/** Puts a data race that the hooks have found into the words of its world. */
final class FoundRace {
    private FoundRace() {
    }

    static Race of(long seed, DetsimRace found) {
        return new Race(seed, found.memory(), access(found.first(), found.second()),
                access(found.second(), found.first()));
    }

    /** A lambda has the name of the method in which it stands. Two tasks that one thread has run get their numbers. */
    private static Race.Access access(DetsimRace.Access access, DetsimRace.Access other) {
        SimThread t = (SimThread) access.thread();
        String place = access.place().replaceFirst("\\.lambda\\$(\\w+)\\$\\d+\\(", ".$1(");
        String task = access.task() > 0 && t.number == other.thread().number ? " (task " + access.task() + ")" : "";
        return new Race.Access(t.process.host().name() + '/' + t.name() + task, place, access.writes());
    }
}
