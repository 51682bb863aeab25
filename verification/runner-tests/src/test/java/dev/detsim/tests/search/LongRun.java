package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Programs in which a line that runs once has a race condition, among some 20,000 scheduling points of correct code. */
enum LongRun {
    /** A job is accepted just as the queue is drained for the last time. Both sides run once. */
    SHUTDOWN {
        @Override
        void run(boolean isFixed) throws InterruptedException {
            var isClosed = new AtomicBoolean();
            var pending = new AtomicInteger();
            Object shared = new Object();
            serve(request -> {
                synchronized (isFixed ? shared : new Object()) {
                    if (request == 700 && !isClosed.get()) {
                        pending.incrementAndGet();
                    } else if (request == 712) {
                        isClosed.set(true);
                        pending.set(0);
                    }
                }
            });
            assertThat(pending).as("jobs that were accepted and never run").hasValue(0);
        }
    },

    /** An expired entry is removed by key, through a method that every request calls. Only the caller is rare. */
    EXPIRY {
        @Override
        void run(boolean isFixed) throws InterruptedException {
            var cache = new ConcurrentHashMap<>(Map.of(0, "expired"));
            serve(request -> {
                remove(cache, request);
                if (request == 500 && isFixed) {
                    cache.remove(0, "expired");
                } else if (request == 500 && "expired".equals(cache.get(0))) {
                    remove(cache, 0);
                } else if (request == 515) {
                    cache.put(0, "fresh");
                }
            });
            assertThat(cache).containsKey(0);
        }
    },

    /** A probe sees half of a change. It must be delayed until the change begins, and the change must be delayed between its writes. */
    FAILOVER {
        @Override
        void run(boolean isFixed) throws InterruptedException {
            var host = new AtomicInteger();
            var port = new AtomicInteger();
            var isMixed = new AtomicBoolean();
            Object shared = new Object();
            serve(request -> {
                synchronized (isFixed ? shared : new Object()) {
                    if (request == 400) {
                        isMixed.set(port.get() == 0 && host.get() == 1 && port.get() == 0);
                    } else if (request == 409) {
                        host.set(1);
                        port.set(1);
                    }
                }
            });
            assertThat(isMixed).as("whether the probe saw the new host with the old port").isFalse();
        }
    };

    /** Runs the program, and throws if the race has happened. */
    abstract void run(boolean isFixed) throws InterruptedException;

    private static void remove(Map<Integer, String> cache, int key) {
        cache.remove(key);
    }

    /** Has three threads serve 900 requests, which are numbered from 1. */
    private static void serve(IntConsumer handler) throws InterruptedException {
        var requests = new AtomicInteger();
        var bytes = new AtomicLong();
        Runnable worker = () -> {
            for (int i = 0; i < 300; i++) {
                for (int packet = 0; packet < 20; packet++) {
                    bytes.addAndGet(packet);
                }
                handler.accept(requests.incrementAndGet());
                LockSupport.parkNanos(50_000);
            }
        };
        for (Thread thread : Stream.generate(() -> Thread.ofPlatform().start(worker)).limit(3).toList()) {
            thread.join();
        }
    }
}
