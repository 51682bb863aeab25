package dev.detsim.tests.bugs.flaky;

import dev.detsim.tests.bugs.Program;
import java.util.List;

/**
 * A test that fails now and then.
 *
 * @param name   why
 * @param source the record of a real test with this cause
 * @param flaky  the test
 * @param steady the same without the cause
 */
public record FlakyTest(String name, String source, Program flaky, Program steady) {
    /** All of them. */
    public static final List<FlakyTest> ALL = List.of(
            of("sleeps for as long as the work should take", "apache/beam/pull/4661", SleepForResult::flaky,
                    SleepForResult::steady),
            of("a latch opens before the result is there", "ReactiveX/RxJava/pull/411", LatchBeforeCounter::flaky,
                    LatchBeforeCounter::steady),
            of("looks through a list that others still add to", "apache/druid/issues/8759", ListWhileLogged::flaky,
                    ListWhileLogged::steady),
            of("reads the clock twice", "apache/pinot/pull/11010", TwoClockReads::flaky, TwoClockReads::steady),
            of("finds a free port and opens it later", "pravega/pravega/issues/6956", FreePort::flaky,
                    FreePort::steady),
            of("takes one read for the whole request", "openjdk/jdk/pull/11647", PartOfRequest::flaky,
                    PartOfRequest::steady),
            of("a timer fires once more before it is cancelled", "apache/pulsar/pull/24823", StoppedTimer::flaky,
                    StoppedTimer::steady),
            of("makes a new latch while another thread has the old one", "apache/samza/pull/498", ReplacedLatch::flaky,
                    ReplacedLatch::steady),
            of("needs another test to run later", "rest-assured/rest-assured/pull/1424", TestOrder::flaky,
                    TestOrder::steady),
            of("a task runs before its handle is assigned", "MockBukkit/MockBukkit/pull/1588", NotYetAssigned::flaky,
                    NotYetAssigned::steady));

    private static FlakyTest of(String name, String source, Program flaky, Program steady) {
        return new FlakyTest(name, "https://github.com/" + source, flaky, steady);
    }

    @Override
    public String toString() {
        return name;
    }
}
