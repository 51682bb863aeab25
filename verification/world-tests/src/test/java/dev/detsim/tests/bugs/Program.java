package dev.detsim.tests.bugs;

/** The {@code main} of a program: it throws, or waits for ever, if something went wrong. */
@FunctionalInterface
public interface Program {
    /** Runs it to its end. */
    void run() throws Exception;

    /** The same as a task of a thread. An exception ends that thread, as it would in any program. */
    default Runnable task() {
        return () -> {
            try {
                run();
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        };
    }
}
