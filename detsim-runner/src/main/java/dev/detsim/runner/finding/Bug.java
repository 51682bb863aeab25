package dev.detsim.runner.finding;

import dev.detsim.Race;
import dev.detsim.core.race.Races;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.LikelyBug;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.Location;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What an oracle has found. A new kind of finding is a new implementation. */
public sealed interface Bug {
    /** The kinds of findings. The JSON report has the text of each constant. */
    enum Kind {
        /** An exception has ended a test: its own, or one of detsim, such as that for a deadlock. */
        EXCEPTION,
        /** The main code has mishandled an injected error. */
        ERROR_HANDLING,
        /** A log, an exit or a lock looks like a bug. */
        SYMPTOM,
        /** Two threads access the same memory without synchronization. */
        DATA_RACE;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /** Returns its kind. */
    Kind kind();

    /** Returns a text that is equal for all occurrences of the bug, and for no other bug of its kind. */
    String identity();

    /** Returns its line in the program, if it has one. */
    Optional<String> place();

    /** Returns whether it is worse than another occurrence with its identity and its level. */
    default boolean isWorseThan(Bug other) {
        return false;
    }

    /** Returns it as {@code detsim.symptoms} sees it; empty if that option does not apply. */
    default Optional<LikelyBug> asNotice() {
        return Optional.empty();
    }

    /** The exception of a failed test. */
    record Thrown(Kind kind, FailureKey key, Optional<String> place) implements Bug {
        @Override
        public String identity() {
            return key.toString();
        }
    }

    /** A bug in error handling. It belongs to the main code, whichever test shows it. */
    record Handling(HandlingBug details, String identity) implements Bug {
        @Override
        public Kind kind() {
            return Kind.ERROR_HANDLING;
        }

        @Override
        public Optional<String> place() {
            return Optional.of(Location.original(details.place()).toString());
        }

        @Override
        public boolean isWorseThan(Bug other) {
            return other instanceof Handling same && HandlingBug.WORST_FIRST.compare(details, same.details) < 0;
        }

        /** The user can ignore it by its method or its oracle. */
        @Override
        public Optional<LikelyBug> asNotice() {
            return Optional.of(new LikelyBug(identity, details.message(), Optional.empty(),
                    new Symptom.Origin("", "", 0, 0), List.of(details.method(), details.oracle().word())));
        }

        /** Returns its level under some rules. */
        public Finding.Level level(SymptomRules rules) {
            return details.isFailure() || rules.mode() == SymptomRules.Mode.FAIL ? Finding.Level.FAILURE
                    : Finding.Level.NOTICE;
        }
    }

    /** A symptom that has failed no run. */
    record Observed(LikelyBug symptom) implements Bug {
        @Override
        public Kind kind() {
            return Kind.SYMPTOM;
        }

        @Override
        public String identity() {
            return symptom.form();
        }

        @Override
        public Optional<String> place() {
            return symptom.thrown().flatMap(ExceptionSummary::frame).map(frame -> Location.original(frame).toString());
        }

        @Override
        public Optional<LikelyBug> asNotice() {
            return Optional.of(symptom);
        }
    }

    /** A data race. */
    record DataRace(Race race) implements Bug {
        @Override
        public Kind kind() {
            return Kind.DATA_RACE;
        }

        @Override
        public String identity() {
            return Races.key(race);
        }

        @Override
        public Optional<String> place() {
            return Optional.of(race.first().place());
        }
    }
}
