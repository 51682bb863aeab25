package dev.detsim.tests.races;

import static dev.detsim.tests.races.Pairs.assertOnlyRacyIsReported;
import static dev.detsim.tests.races.Pairs.handOver;
import static dev.detsim.tests.races.Pairs.inTurn;

import dev.detsim.tests.races.Pairs.Box;
import dev.detsim.tests.races.Pairs.Work;
import java.io.FilterInputStream;
import java.io.InputStream;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;

/** A volatile variable orders threads however each access to it is written. */
class MixedAccesses {
    private static final String BOX = "Box.value";

    static final class Flags {
        static volatile int shared;
        static volatile String text = "";
        volatile int own;
    }

    @Test
    void aStaticVarHandleAndDirectAccess() throws Exception {
        var number = MethodHandles.lookup().findStaticVarHandle(Flags.class, "shared", int.class);
        var text = MethodHandles.lookup().findStaticVarHandle(Flags.class, "text", String.class);
        assertOnlyRacyIsReported(BOX, racy -> handOver(racy, () -> Flags.shared = 1, () -> number.compareAndSet(1, 2)));
        assertOnlyRacyIsReported(BOX, racy -> handOver(racy, () -> number.setRelease(1), () -> Flags.shared == 1));
        assertOnlyRacyIsReported(BOX,
                racy -> handOver(racy, () -> text.setRelease("a"), () -> !((String) text.getAcquire()).isEmpty()));
    }

    @Test
    void adaptedHandlesAndUpdaters() throws Exception {
        var own = MethodHandles.lookup().findVarHandle(Flags.class, "own", int.class);
        var updater = AtomicIntegerFieldUpdater.newUpdater(Flags.class, "own");
        assertOnlyRacyIsReported(BOX, racy -> {
            var flags = new Flags();
            var bound = MethodHandles.insertCoordinates(own, 0, flags);
            handOver(racy, () -> bound.setVolatile(1), () -> flags.own == 1);
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var flags = new Flags();
            handOver(racy, () -> updater.lazySet(flags, 1), () -> (int) own.getAcquire(flags) == 1);
        });
    }

    @Test
    void twoViewsOfNativeMemory() {
        var view = MethodHandles.byteBufferViewVarHandle(int[].class, ByteOrder.nativeOrder());
        assertOnlyRacyIsReported(BOX, racy -> {
            var one = ByteBuffer.allocateDirect(Integer.BYTES);
            var other = one.duplicate();
            handOver(racy, () -> view.setRelease(one, 0, 1), () -> (int) view.getAcquire(other, 0) == 1);
        });
    }

    @Test
    void reflectionAndDirectAccess() throws Exception {
        Field own = Flags.class.getDeclaredField("own");
        Field shared = Flags.class.getDeclaredField("shared");
        assertOnlyRacyIsReported(BOX, racy -> {
            var flags = new Flags();
            handOver(racy, () -> own.setInt(flags, 1), () -> flags.own == 1);
        });
        assertOnlyRacyIsReported(BOX, racy -> handOver(racy, () -> shared.set(null, 1), () -> Flags.shared == 1));
    }

    @Test
    void methodHandlesAndDirectAccess() throws Exception {
        var getter = MethodHandles.lookup().findGetter(Flags.class, "own", int.class);
        var setter = MethodHandles.lookup().findStaticSetter(Flags.class, "shared", int.class);
        assertOnlyRacyIsReported(BOX, racy -> {
            var flags = new Flags();
            var read = MethodHandleProxies.asInterfaceInstance(IntSupplier.class, getter.bindTo(flags));
            handOver(racy, () -> flags.own = 1, () -> read.getAsInt() == 1);
        });
        var write = MethodHandleProxies.asInterfaceInstance(IntConsumer.class, setter);
        assertOnlyRacyIsReported(BOX, racy -> handOver(racy, () -> write.accept(1), () -> Flags.shared == 1));
    }

    /** Unsafe is called by reflection, because the compiler warns of every direct use. */
    @Test
    void unsafeOnAStaticField() throws Exception {
        var type = Class.forName("sun.misc.Unsafe");
        var instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        var unsafe = instance.get(null);
        var shared = Flags.class.getDeclaredField("shared");
        var put = type.getMethod("putOrderedInt", Object.class, long.class, int.class);
        assertOnlyRacyIsReported(BOX, racy -> {
            var base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, shared);
            var offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, shared);
            handOver(racy, () -> put.invoke(unsafe, base, offset, 1), () -> Flags.shared == 1);
        });
    }

    private static final class Mutex extends AbstractQueuedSynchronizer {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean tryAcquire(int unused) {
            return compareAndSetState(0, 1);
        }

        @Override
        protected boolean tryRelease(int unused) {
            setState(0);
            return true;
        }

        Work guarding(Box box) {
            return () -> {
                acquire(1);
                box.add();
                release(1);
            };
        }
    }

    private static final class Counter extends AtomicInteger {
        private static final long serialVersionUID = 1;
    }

    private static final class Promise extends FutureTask<String> {
        Promise() {
            super(() -> "");
        }

        void keep() {
            set("kept");
        }
    }

    @Test
    void subclassesOfConcurrencyClasses() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var box = new Box();
            var mutex = new Mutex();
            inTurn(mutex.guarding(box), (racy ? new Mutex() : mutex).guarding(box));
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var counter = new Counter();
            handOver(racy, counter::incrementAndGet, () -> counter.get() == 1);
        });
        assertOnlyRacyIsReported(BOX, racy -> {
            var promise = new Promise();
            handOver(racy, promise::keep, promise::isDone);
        });
    }

    /** The field {@code in} is volatile, and declared in the JDK. */
    private static final class Switching extends FilterInputStream {
        Switching() {
            super(null);
        }

        void connect() {
            in = InputStream.nullInputStream();
        }

        boolean isConnected() {
            return in != null;
        }
    }

    @Test
    void anInheritedVolatileField() {
        assertOnlyRacyIsReported(BOX, racy -> {
            var stream = new Switching();
            handOver(racy, stream::connect, stream::isConnected);
        });
    }
}
