package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@SuppressWarnings("FutureReturnValueIgnored")
class ReminderTest {
    private final Reminder reminder = new Reminder();
    private final AtomicInteger calls = new AtomicInteger();

    @AfterEach
    void close() {
        reminder.close();
    }

    @Test
    @Timeout(5)
    void remindsAfterASecond() throws Exception {
        reminder.after(Duration.ofSeconds(1), calls::incrementAndGet).get();
        assertEquals(1, calls.get());
    }

    @Test
    void doesNotRemindWhenCancelled() throws InterruptedException {
        reminder.after(Duration.ofSeconds(1), calls::incrementAndGet).cancel(false);
        Thread.sleep(1500);
        assertEquals(0, calls.get());
    }

    @Test
    void remindsAgainAndAgain() throws InterruptedException {
        var three = new CountDownLatch(3);
        reminder.every(Duration.ofMillis(300), three::countDown);
        assertTrue(three.await(5, TimeUnit.SECONDS));
    }

    @Test
    void isSilentAfterItsEnd() throws InterruptedException {
        reminder.every(Duration.ofMillis(100), calls::incrementAndGet);
        Thread.sleep(450);
        reminder.close();
        Thread.sleep(50);
        var before = calls.get();
        Thread.sleep(500);
        assertEquals(before, calls.get());
    }
}
