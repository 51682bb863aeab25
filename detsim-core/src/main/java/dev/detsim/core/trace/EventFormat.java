package dev.detsim.core.trace;

import java.io.IOException;

/** A file format for the events of a run. {@link EventFile} calls it outside the simulation, so it cannot change the run. */
public interface EventFormat {
    /** Takes the next event. */
    void add(TraceEvent event) throws IOException;

    /** There are no more. */
    void end(Ending ending) throws IOException;
}
