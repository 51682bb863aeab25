package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static dev.detsim.tests.races.Pairs.inTurn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Race;
import dev.detsim.tests.races.Pairs.Box;
import dev.detsim.tests.races.Pairs.Work;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.Supplier;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;

/** Locks and volatile fields order only what their contracts say. */
class OrderOfLocks {
    private static final String BOX = "Box.value";

    private static final class Point {
        final StampedLock lock = new StampedLock();
        final Box box = new Box();
        final List<Integer> moves = new ArrayList<>();

        void move() {
            long stamp = lock.writeLock();
            box.add();
            moves.add(1);
            lock.unlockWrite(stamp);
        }

        /** The idiom of the Javadoc, with a pause in which the writer can run. */
        int read(long millis) throws InterruptedException {
            long stamp = lock.tryOptimisticRead();
            try {
                for (;; stamp = lock.readLock()) {
                    if (stamp != 0) {
                        int first = box.value;
                        Thread.sleep(millis);
                        int second = moves.size();
                        if (lock.validate(stamp)) {
                            return first - second;
                        }
                    }
                }
            } finally {
                if (StampedLock.isReadLockStamp(stamp)) {
                    lock.unlockRead(stamp);
                }
            }
        }

        void moveIfAtOrigin() {
            long stamp = lock.tryOptimisticRead();
            long write = box.value == 0 ? lock.tryConvertToWriteLock(stamp) : 0;
            if (write != 0) {
                box.add();
                moves.add(1);
                lock.unlockWrite(write);
            } else {
                var _ = lock.validate(stamp);
            }
        }
    }

    @Test
    void aValidatedOptimisticReadIsNoRace() {
        Runs.assertRight(_ -> {
            var point = new Point();
            Pairs.both(() -> assertThat(point.read(0)).isZero(), point::move);
            Pairs.both(point::moveIfAtOrigin, point::move);
            inTurn(() -> assertThat(point.read(0)).isZero(), point::move);
            inTurn(() -> assertThat(point.read(100_000)).isZero(), point::move);
        });
    }

    @Test
    void anOptimisticReadNeedsItsValidation() {
        for (long millis : new long[] {0, 100_000}) {
            assertOnlyRacyIsReported(BOX, racy -> {
                var point = new Point();
                inTurn(() -> {
                    long stamp = point.lock.tryOptimisticRead();
                    Thread.sleep(millis);
                    assertThat(point.box.value).isNotNegative();
                    var _ = racy || point.lock.validate(stamp);
                }, point::move);
            });
        }
    }

    @Test
    @SuppressWarnings("ReturnValueIgnored")
    void aValidationCountsOnlyIfItsResultIsUsed() {
        for (long millis : new long[] {0, 100_000}) {
            assertOnlyRacyIsReported(BOX, racy -> {
                var point = new Point();
                inTurn(() -> {
                    long stamp = point.lock.tryOptimisticRead();
                    Thread.sleep(millis);
                    assertThat(point.box.value).isNotNegative();
                    if (racy) {
                        point.lock.validate(stamp);
                    } else {
                        assertThat(point.lock.validate(stamp)).isEqualTo(millis == 0);
                    }
                }, point::move);
            });
        }
    }

    @Test
    void anOptimisticReadReportsEachOfItsRaces() {
        assertThat(Runs.races(_ -> {
            var point = new Point();
            inTurn(() -> {
                var _ = point.lock.tryOptimisticRead();
                Thread.sleep(100_000);
                assertThat(point.box.value).isOne();
                assertThat(point.moves.size()).isOne();
            }, point::move);
        })).extracting(Race::memory).hasSize(2).anyMatch(name -> name.endsWith(BOX)).contains("java.util.ArrayList");
    }

    @Test
    void anOptimisticReadNeedsAWriterThatLocks() {
        for (long millis : new long[] {0, 100_000}) {
            assertOnlyRacyIsReported(BOX, racy -> {
                var point = new Point();
                inTurn(() -> point.read(millis), racy ? point.box::add : point::move);
            });
        }
    }

    @Test
    void anAwaitWithoutTheLockOrdersNothing() {
        List.<Supplier<Lock>>of(ReentrantLock::new, () -> new ReentrantLock(true),
                () -> new ReentrantReadWriteLock().writeLock())
                .forEach(create -> assertOnlyRacyIsReported(BOX, racy -> {
                    var box = new Box();
                    Lock lock = create.get();
                    Work locked = () -> {
                        lock.lock();
                        try {
                            box.add();
                        } finally {
                            lock.unlock();
                        }
                    };
                    inTurn(() -> {
                        (racy ? (Work) box::add : locked).run();
                        assertThatThrownBy(lock.newCondition()::await).isInstanceOf(IllegalMonitorStateException.class);
                    }, locked);
                }));
    }

    private static final class Flags {
        volatile boolean one;
        volatile boolean other;
    }

    @Test
    void eachVolatileFieldOrdersOnlyItsOwnReaders() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var flags = new Flags();
            var box = new Box();
            inTurn(() -> {
                box.add();
                flags.one = true;
            }, () -> {
                Pairs.await(() -> racy ? !flags.other : flags.one);
                box.add();
            });
        });
    }

    @Test
    void callsThatTellAThreadNothingHideNoRace() {
        List.<Supplier<Work>>of(() -> () -> assertThat(Math.random()).isNotNegative(),
                () -> () -> assertThat(UUID.randomUUID()).isNotNull(),
                () -> () -> assertThat(System.getProperty("user.dir")).isNotNull(),
                () -> new LongAdder()::increment, () -> {
                    var logger = Logger.getAnonymousLogger();
                    logger.setUseParentHandlers(false);
                    logger.addHandler(new StreamHandler(OutputStream.nullOutputStream(), new SimpleFormatter()));
                    return () -> logger.info("text");
                }).forEach(create -> assertOnlyRacyIsReported(BOX, racy -> {
                    var box = new Box();
                    Work call = create.get();
                    call.run();
                    inTurn(() -> {
                        box.add();
                        call.run();
                    }, () -> {
                        call.run();
                        (racy ? box : new Box()).add();
                    });
                }));
    }
}
