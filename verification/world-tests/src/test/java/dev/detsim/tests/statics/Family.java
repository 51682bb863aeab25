package dev.detsim.tests.statics;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** The initialiser of a class makes an instance of its subclass, which has no initialiser, while another thread does the same. */
final class Family {
    private static final CountDownLatch BEGUN = new CountDownLatch(1);

    @SuppressWarnings("ClassInitializationDeadlock")
    static class Parent {
        static final Parent NONE;

        static {
            BEGUN.countDown();
            pause(Duration.ofMillis(100));
            NONE = new Child();
        }
    }

    static final class Child extends Parent {
    }

    private Family() {
    }

    private static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Whether both threads are done within half a second. */
    static boolean ends() throws InterruptedException {
        Thread first = Thread.ofPlatform().daemon().start(() -> System.identityHashCode(Parent.NONE));
        BEGUN.await();
        Thread second = Thread.ofPlatform().daemon().start(Child::new);
        return first.join(Duration.ofMillis(500)) && second.join(Duration.ofMillis(1));
    }

    public static void main(String[] none) throws InterruptedException {
        System.out.println(ends());
    }
}
