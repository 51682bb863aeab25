package dev.detsim.runner.jvm;

import java.io.InputStream;
import java.util.concurrent.CountDownLatch;

/** The standard input of tests that Maven or an IDE runs: it stays open, and nobody types anything. */
public final class SilentInput extends InputStream {
    private final CountDownLatch never = new CountDownLatch(1);

    /** Waits for ever, as no interrupt ends a read. */
    @Override
    public int read() {
        while (true) {
            try {
                never.await();
            } catch (InterruptedException isNotHeard) {
                // as on a plain JVM
            }
        }
    }

    @Override
    public int read(byte[] to, int offset, int length) {
        return length == 0 ? 0 : read();
    }
}
