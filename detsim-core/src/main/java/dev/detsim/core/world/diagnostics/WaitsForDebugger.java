package dev.detsim.core.world.diagnostics;

/** Is thrown and caught at once where a run waits for a debugger: a JVM can be told to let one in when an exception of some type comes. */
public final class WaitsForDebugger extends Exception {
    private static final long serialVersionUID = 1;

    WaitsForDebugger() {
        super("", null, false, false);
    }
}
