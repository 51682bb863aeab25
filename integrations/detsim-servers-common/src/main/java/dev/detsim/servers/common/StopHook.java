package dev.detsim.servers.common;

import java.io.Closeable;
import java.io.IOException;

/** The shutdown hook that passes a stop of a node on to its server. */
public final class StopHook {
    private StopHook() {
    }

    /**
     * Makes a stop of the caller's node wait for the calling thread.
     *
     * @param server     is closed first, which must make the calling thread end
     * @param afterwards runs when that thread has ended
     * @return false if the node is already stopping, so that the hook never runs
     */
    public static boolean install(Closeable server, Runnable afterwards) {
        Thread main = Thread.currentThread();
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    server.close();
                    main.join();
                } catch (IOException | InterruptedException e) {
                    throw new IllegalStateException("the server cannot shut down", e);
                }
                afterwards.run();
            }, "shutdown"));
            return true;
        } catch (IllegalStateException alreadyStopping) {
            return false;
        }
    }
}
