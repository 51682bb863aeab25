package dev.detsim.runner.search;

import dev.detsim.runner.verdict.Check;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A search whose cases are plans with faults before operations. Its constructor runs the test without faults. */
public interface CaseSearch {
    /** Returns the check that it makes. */
    Check check();

    /** Returns the results of the run without faults. */
    FaultResults baseResults();

    /** Returns why a test that passes without faults has nothing to search, with the remedy. */
    Optional<String> whyEmpty();

    /** Returns why the search has had nothing to try, if that shows only in the results of all shards. */
    default Optional<String> whyEmpty(FaultResults all) {
        return Optional.empty();
    }

    /** Runs the part of one of so many shards. */
    FaultResults run(int shard, int shards);

    /** Returns the lines that state what these results cover. */
    List<String> summary(FaultResults results);

    /** Returns those lines of the summary that state what these results leave out. */
    Stream<String> leftOut(FaultResults results);

    /** Returns a text that is equal for all shards that run the same search. */
    String name();

    /** Repeats a case that has failed in a shard, which adds it to the record. The test fails even if the case passes now. */
    void repeat(FailingCases failed);
}
