package dev.detsim.tests.thread;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Programs that four carriers are too few for, or just enough. Each tells whether one more virtual thread has run in time. */
enum CarrierPrograms {
    /** Four class initialisers wait for what the fifth thread does. */
    FOUR_INITIALIZERS {
        @Override
        void begin() {
            THREE_INITIALIZERS.begin();
            start(D::touch);
        }
    },
    /** Three do, and one carrier is left. */
    THREE_INITIALIZERS {
        @Override
        void begin() {
            start(A::touch);
            start(B::touch);
            start(C::touch);
        }
    },
    /** Four wait for one initialiser. */
    ONE_INITIALIZER {
        @Override
        void begin() {
            four(A::touch);
        }
    },
    /** Who waits for a monitor, or on one, gives its carrier back. */
    MONITORS {
        @Override
        void begin() {
            four(() -> {
                synchronized (OPEN) {
                    awaitOpen();
                }
            });
        }
    },
    /** There are no time slices. */
    SPINNERS {
        @Override
        void begin() {
            four(() -> {
                while (OPEN.getCount() > 0) {
                    Thread.onSpinWait();
                }
            });
        }
    },
    /** Who yields lets others run. */
    YIELDERS {
        @Override
        @SuppressWarnings("ThreadPriorityCheck")
        void begin() {
            four(() -> {
                while (OPEN.getCount() > 0) {
                    Thread.yield();
                }
            });
        }
    };

    private static final CountDownLatch OPEN = new CountDownLatch(1);
    private static final AtomicInteger BEGINNING = new AtomicInteger();

    private static final class A {
        static {
            awaitOpen();
        }

        private static void touch() {
            // initialises the class
        }
    }

    private static final class B {
        static {
            awaitOpen();
        }

        private static void touch() {
            // initialises the class
        }
    }

    private static final class C {
        static {
            awaitOpen();
        }

        private static void touch() {
            // initialises the class
        }
    }

    private static final class D {
        static {
            awaitOpen();
        }

        private static void touch() {
            // initialises the class
        }
    }

    private static void awaitOpen() {
        try {
            OPEN.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void four(Runnable body) {
        for (int i = 0; i < 4; i++) {
            start(body);
        }
    }

    private static void start(Runnable body) {
        BEGINNING.incrementAndGet();
        Thread.startVirtualThread(() -> {
            BEGINNING.decrementAndGet();
            body.run();
        });
    }

    /** Starts the threads that keep their carriers. */
    abstract void begin();

    /** Has one more thread open the latch when the others have begun. */
    Thread opener() throws InterruptedException {
        begin();
        while (BEGINNING.get() > 0) {
            Thread.sleep(1);
        }
        return Thread.startVirtualThread(OPEN::countDown);
    }

    /** Whether it runs within half a second. */
    boolean opens() throws InterruptedException {
        opener();
        return OPEN.await(500, TimeUnit.MILLISECONDS);
    }

    /** Prints whether it opens. */
    public static void main(String[] programs) throws InterruptedException {
        System.out.println(valueOf(programs[0]).opens());
    }
}
