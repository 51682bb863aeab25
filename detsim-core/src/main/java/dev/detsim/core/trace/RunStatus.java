package dev.detsim.core.trace;

/** Why a run has ended. If several reasons apply, the last one counts. */
public enum RunStatus {
    /** It has passed or failed by itself. */
    ENDED,
    /** It has not run again, because it passed in an earlier build of this daemon, with the same inputs. */
    REUSED,
    /** The watchdog has ended it, because its threads had polled for longer than its options allow. */
    POLLED_TOO_LONG,
    /** Its cut-off time has ended it, so it has no result unless it had failed before. */
    CUT_OFF,
    /** The agent has failed to instrument a class, so its own result is unknown. */
    AGENT_FAILED
}
