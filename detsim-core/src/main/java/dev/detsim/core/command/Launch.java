package dev.detsim.core.command;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.driver.WaitQueue;
import java.time.Instant;
import java.util.function.Supplier;

/** One start of a helper program, with what the program needs from its world. */
public interface Launch {
    /** Returns the program's process ID. */
    long pid();

    /** Returns the JDK's handle for that ID. */
    ProcessHandle handle();

    /** Returns the time of the start on the node's wall clock. */
    Instant startInstant();

    /** Returns the virtual time in nanoseconds. Unlike a clock read of the program, this costs no time. */
    long now();

    /** Creates a queue for threads that wait for a pipe. */
    WaitQueue newQueue(Supplier<Reason> reason);

    /** Adds a warning to the run. The subject replaces {@code %s} in the sentence. */
    void warn(String sentence, String subject);
}
