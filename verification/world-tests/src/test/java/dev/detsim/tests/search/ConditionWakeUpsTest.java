package dev.detsim.tests.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code Condition.await} can return without a signal, as its contract says. */
class ConditionWakeUpsTest {
    static Stream<Supplier<Lock>> locks() {
        return Stream.of(ReentrantLock::new, () -> new ReentrantReadWriteLock().writeLock());
    }

    private static long failures(Supplier<Lock> locks, int mostWaits) {
        return LongStream.range(0, 60).mapToObj(seed -> Simulator.seed(seed).delays(Delays.ALWAYS).result(_ -> {
            var lock = locks.get();
            var opened = lock.newCondition();
            var isOpen = new AtomicBoolean();
            lock.lock();
            try {
                Thread.ofPlatform().start(() -> open(lock, opened, isOpen));
                for (int waits = 0; waits < mostWaits && !isOpen.get(); waits++) {
                    opened.await();
                }
                assertThat(isOpen).isTrue();
            } finally {
                lock.unlock();
            }
        })).filter(run -> !run.passed()).count();
    }

    private static void open(Lock lock, Condition opened, AtomicBoolean isOpen) {
        lock.lock();
        try {
            isOpen.set(true);
            opened.signal();
        } finally {
            lock.unlock();
        }
    }

    @ParameterizedTest
    @MethodSource("locks")
    void onlyAWaitWithoutALoopFails(Supplier<Lock> locks) {
        assertThat(failures(locks, 1)).isPositive();
        assertThat(failures(locks, Integer.MAX_VALUE)).isZero();
    }

    @ParameterizedTest
    @MethodSource("locks")
    void waitingWithoutTheLockFailsAsOnARealJvm(Supplier<Lock> locks) {
        Runnable check = () -> assertThatThrownBy(locks.get().newCondition()::await)
                .isInstanceOf(IllegalMonitorStateException.class);

        check.run();
        LongStream.range(0, 60).forEach(seed -> Simulator.seed(seed).delays(Delays.ALWAYS).run(_ -> check.run()));
    }
}
