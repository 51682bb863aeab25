package dev.detsim.junit.engine;

import org.junit.platform.engine.EngineExecutionListener;

/** A test class that another engine has discovered, and that detsim's engine executes. */
public interface Adopted {
    /** Runs the class, and reports it and its tests. */
    void execute(EngineExecutionListener listener);
}
