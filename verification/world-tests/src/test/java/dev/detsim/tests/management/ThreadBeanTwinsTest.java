package dev.detsim.tests.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.tests.thread.Until;
import dev.detsim.tests.twin.TwinTest;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;

/** What {@code ThreadMXBean} tells of the threads of a process. */
class ThreadBeanTwinsTest {
    private static final ThreadMXBean BEAN = ManagementFactory.getThreadMXBean();

    @TwinTest
    void nothingIsDeadlocked() {
        assertThat(BEAN.findDeadlockedThreads()).isNull();
        assertThat(BEAN.findMonitorDeadlockedThreads()).isNull();
    }

    @TwinTest
    void aThreadIsCountedAndListedWhileItLives() throws Exception {
        CountDownLatch end = new CountDownLatch(1);
        long before = BEAN.getTotalStartedThreadCount();
        Thread thread = new Thread(() -> await(end), "worker");
        thread.setDaemon(true);
        thread.start();
        assertThat(BEAN.getAllThreadIds()).contains(thread.threadId(), Thread.currentThread().threadId());
        assertThat(BEAN.getThreadCount()).isGreaterThan(1).isLessThanOrEqualTo(BEAN.getPeakThreadCount());
        assertThat(BEAN.getDaemonThreadCount()).isPositive();
        assertThat(BEAN.getTotalStartedThreadCount()).isGreaterThan(before);
        end.countDown();
        thread.join();
        assertThat(BEAN.getThreadInfo(thread.threadId())).isNull();
    }

    @TwinTest
    void aThreadThatWaitsForAMonitorNamesItsOwner() throws Exception {
        Object lock = new Object();
        Thread waiter = new Thread(() -> {
            synchronized (lock) {
                lock.notifyAll();
            }
        }, "waiter");
        synchronized (lock) {
            waiter.start();
            Until.state(waiter, Thread.State.BLOCKED);
            ThreadInfo info = BEAN.getThreadInfo(new long[] {waiter.threadId()}, true, true)[0];
            assertThat(info.getThreadName()).isEqualTo("waiter");
            assertThat(info.getThreadState()).isEqualTo(Thread.State.BLOCKED);
            assertThat(info.getLockInfo().getIdentityHashCode()).isEqualTo(System.identityHashCode(lock));
            assertThat(info.getLockOwnerId()).isEqualTo(Thread.currentThread().threadId());
            assertThat(info.getStackTrace()[0].getClassName()).isEqualTo(getClass().getName());
            assertThat(own(true).getLockedMonitors()).extracting(monitor -> monitor.getIdentityHashCode())
                    .contains(System.identityHashCode(lock));
        }
        waiter.join();
    }

    private static ThreadInfo own(boolean monitors) {
        long id = Thread.currentThread().threadId();
        return Arrays.stream(BEAN.dumpAllThreads(monitors, false)).filter(info -> info.getThreadId() == id).findFirst()
                .orElseThrow();
    }

    @TwinTest
    void aThreadThatWaitsForALockNamesItsOwner() throws Exception {
        ReentrantLock lock = new ReentrantLock();
        Thread waiter = new Thread(lock::lock);
        lock.lock();
        waiter.start();
        Until.state(waiter, Thread.State.WAITING);
        ThreadInfo info = BEAN.getThreadInfo(waiter.threadId(), 5);
        assertThat(info.getLockInfo().getClassName()).startsWith(ReentrantLock.class.getName());
        assertThat(info.getLockOwnerId()).isEqualTo(Thread.currentThread().threadId());
        assertThat(info.getStackTrace()).hasSize(5);
        lock.unlock();
        waiter.join();
    }

    @TwinTest
    void onlyAsManyFramesAreToldAsWereAskedFor() {
        long id = Thread.currentThread().threadId();
        assertThat(BEAN.getThreadInfo(id).getStackTrace()).isEmpty();
        assertThat(BEAN.getThreadInfo(id, Integer.MAX_VALUE).getStackTrace()).hasSizeGreaterThan(2);
        assertThatThrownBy(() -> BEAN.getThreadInfo(0)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Invalid thread ID parameter: 0");
        assertThatThrownBy(() -> BEAN.getThreadInfo(id, -1)).isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Invalid maxDepth parameter: -1");
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
