package dev.detsim.tests.points.spellings;

import java.io.Serializable;
import java.net.Socket;
import java.util.Dictionary;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.function.Consumer;

/** Spellings that reach a thread-safe JDK class through a subclass, a supertype or a method reference. */
@SuppressWarnings({"serial", "JdkObsolete"})
final class InheritedCalls {

    static class Flag extends AtomicBoolean {}
    static class DeepFlag extends Flag {}
    static final class DeeperFlag extends DeepFlag {}
    static final class Slot extends AtomicReference<String> {
        boolean isFree() { return get() == null; }
        void take() { lazySet("taken"); }
        void takeBySuper() { super.set("taken"); }
    }
    static final class Sync extends AbstractQueuedSynchronizer {
        boolean isFree() { return getState() == 0; }
        void take() { setState(1); }
        boolean takeIfFree() { return compareAndSetState(0, 1); }
    }
    static final class Registry extends ConcurrentHashMap<String, String> {}
    static final class Promise extends CompletableFuture<String> implements Result {}
    static final class Worker extends Thread {
        void startOnce() {
            try {
                start();
            } catch (IllegalThreadStateException startedTwice) { // Both threads saw a new thread: the race that is looked for.
            }
        }
    }
    interface Result extends Future<String> {}
    interface Counter { void increment(); long sum(); }
    static final class Hits extends LongAdder implements Counter {}
    interface Setter extends Serializable { void set(boolean value); }

    private InheritedCalls() {
    }

    static Map<String, Claim.Factory> all() {
        Map<String, Claim.Factory> all = new LinkedHashMap<>();
        subclasses(all);
        supertypes(all);
        references(all);
        return all;
    }

    private static void subclasses(Map<String, Claim.Factory> all) {
        all.put("AtomicBoolean", () -> {
            var a = new AtomicBoolean();
            return new Claim(() -> !a.get(), () -> a.set(true), () -> a.compareAndSet(false, true));
        });
        all.put("extends AtomicBoolean", () -> {
            var a = new Flag();
            return new Claim(() -> !a.get(), () -> a.set(true), () -> a.compareAndSet(false, true));
        });
        all.put("extends AtomicBoolean, three levels deep", () -> {
            var a = new DeeperFlag();
            return new Claim(() -> !a.get(), () -> a.set(true), () -> !a.getAndSet(true));
        });
        all.put("extends AtomicReference, on this", () -> {
            var a = new Slot();
            return new Claim(a::isFree, a::take, () -> a.compareAndSet(null, "taken"));
        });
        all.put("extends AtomicReference, on super", () -> {
            var a = new Slot();
            return new Claim(a::isFree, a::takeBySuper);
        });
        all.put("extends AbstractQueuedSynchronizer", () -> {
            var a = new Sync();
            return new Claim(a::isFree, a::take, a::takeIfFree);
        });
        all.put("extends ConcurrentHashMap", () -> {
            var a = new Registry();
            return new Claim(a::isEmpty, () -> a.put("k", "v"), () -> a.putIfAbsent("k", "v") == null);
        });
        all.put("extends CompletableFuture", () -> {
            var a = new Promise();
            return new Claim(() -> !a.isDone(), () -> a.complete("v"), () -> a.complete("v"));
        });
        all.put("extends Thread", () -> {
            var a = new Worker();
            return new Claim(() -> !a.isInterrupted(), () -> a.interrupt());
        });
        all.put("thread that is started lazily", () -> {
            var a = new Worker();
            return new Claim(() -> a.getState() == Thread.State.NEW, a::startOnce);
        });
        all.put("anonymous CountDownLatch", () -> {
            var a = new CountDownLatch(1) {};
            return new Claim(() -> a.getCount() > 0, () -> a.countDown());
        });
    }

    private static void supertypes(Map<String, Claim.Factory> all) {
        all.put("own interface, inherited implementation", () -> {
            Counter a = new Hits();
            return new Claim(() -> a.sum() == 0, () -> a.increment());
        });
        all.put("own interface that extends Future", () -> {
            Result a = new Promise();
            return new Claim(() -> !a.isDone(), () -> a.cancel(false));
        });
        all.put("FutureTask as Runnable", () -> {
            var a = new FutureTask<>(() -> 1);
            Runnable task = a;
            return new Claim(() -> !a.isDone(), () -> task.run());
        });
        all.put("StringBuffer as Appendable", () -> {
            var a = new StringBuffer();
            Appendable text = a;
            return new Claim(a::isEmpty, () -> text.append("x"));
        });
        all.put("Hashtable as Dictionary", () -> {
            Dictionary<String, String> a = new Hashtable<>();
            return new Claim(() -> a.isEmpty(), () -> a.put("k", "v"));
        });
        all.put("AtomicInteger as Number", () -> {
            var a = new AtomicInteger();
            Number number = a;
            return new Claim(() -> number.intValue() == 0, () -> a.set(1));
        });
        all.put("Socket as AutoCloseable", () -> {
            var a = new Socket();
            AutoCloseable resource = a;
            return new Claim(() -> !a.isClosed(), () -> resource.close());
        });
    }

    private static void references(Map<String, Claim.Factory> all) {
        all.put("bound reference, subclass", () -> {
            var a = new Hits();
            return new Claim(() -> a.sum() == 0, a::increment);
        });
        all.put("bound reference, own interface", () -> {
            Counter a = new Hits();
            return new Claim(() -> a.sum() == 0, a::increment);
        });
        all.put("unbound reference, subclass", () -> {
            var a = new Worker();
            Consumer<Worker> interrupt = Worker::interrupt;
            return new Claim(() -> !a.isInterrupted(), () -> interrupt.accept(a));
        });
        all.put("reference that the JDK calls", () -> {
            var a = new Flag();
            Consumer<Boolean> set = a::set;
            return new Claim(() -> !a.get(), () -> List.of(true).forEach(set));
        });
        all.put("serializable reference", () -> {
            var a = new AtomicBoolean();
            Setter setter = a::set;
            return new Claim(() -> !a.get(), () -> setter.set(true));
        });
    }
}
