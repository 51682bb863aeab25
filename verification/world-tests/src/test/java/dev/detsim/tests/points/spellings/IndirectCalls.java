package dev.detsim.tests.points.spellings;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;

/** Spellings that reach shared state through reflection, handles, proxies, {@code Unsafe} or a wrapper of a concurrent collection. */
@SuppressWarnings("JdkObsolete")
final class IndirectCalls {

    static final class Box { volatile int value; }

    private IndirectCalls() {
    }

    static Map<String, Claim.Factory> all() {
        Map<String, Claim.Factory> all = new LinkedHashMap<>();
        reflection(all);
        wrappers(all);
        return all;
    }

    private static void reflection(Map<String, Claim.Factory> all) {
        all.put("VarHandle", () -> {
            var a = new Box();
            var handle = MethodHandles.lookup().findVarHandle(Box.class, "value", int.class);
            return new Claim(() -> (int) handle.getAcquire(a) == 0, () -> handle.setRelease(a, 1),
                    () -> handle.compareAndSet(a, 0, 1));
        });
        all.put("Unsafe", () -> {
            var a = new Box();
            var unsafe = UnsafeField.of(a, "value");
            return new Claim(() -> unsafe.getVolatile() == 0, () -> unsafe.putOrdered(1),
                    () -> unsafe.compareAndSwap(0, 1));
        });
        all.put("Field", () -> {
            var a = new Box();
            var field = Box.class.getDeclaredField("value");
            return new Claim(() -> field.getInt(a) == 0, () -> field.setInt(a, 1));
        });
        all.put("Method", () -> {
            var a = new AtomicBoolean();
            var get = AtomicBoolean.class.getMethod("get");
            var set = AtomicBoolean.class.getMethod("set", boolean.class);
            return new Claim(() -> !(boolean) get.invoke(a), () -> set.invoke(a, true));
        });
        all.put("MethodHandle of a field", () -> {
            var a = new Box();
            var get = MethodHandles.lookup().findGetter(Box.class, "value", int.class);
            var set = MethodHandles.lookup().findSetter(Box.class, "value", int.class);
            return new Claim(() -> (int) get.invokeExact(a) == 0, () -> set.invoke(a, 1));
        });
        all.put("MethodHandleProxies", () -> {
            var a = new AtomicInteger();
            var set = MethodHandles.lookup().bind(a, "set", MethodType.methodType(void.class, int.class));
            IntConsumer proxy = MethodHandleProxies.asInterfaceInstance(IntConsumer.class, set);
            return new Claim(() -> a.get() == 0, () -> proxy.accept(1));
        });
        all.put("Proxy", () -> {
            var a = new CopyOnWriteArrayList<String>(List.of("free"));
            List<?> proxy = (List<?>) Proxy.newProxyInstance(Box.class.getClassLoader(), new Class<?>[] {List.class},
                    (_, method, arguments) -> method.invoke(a, arguments));
            return new Claim(() -> !proxy.isEmpty(), () -> proxy.clear());
        });
    }

    private static void wrappers(Map<String, Claim.Factory> all) {
        all.put("newSetFromMap", () -> {
            Set<String> a = Collections.newSetFromMap(new ConcurrentHashMap<>());
            return new Claim(() -> !a.contains("k"), () -> a.add("k"), () -> a.add("k"));
        });
        all.put("asLifoQueue", () -> {
            Queue<String> a = Collections.asLifoQueue(new ConcurrentLinkedDeque<>());
            return new Claim(a::isEmpty, () -> a.add("k"));
        });
        all.put("checkedMap", () -> {
            Map<String, String> a = Collections.checkedMap(new ConcurrentHashMap<>(), String.class, String.class);
            return new Claim(a::isEmpty, () -> a.put("k", "v"));
        });
        all.put("wrapper of a wrapper", () -> {
            Set<String> a = Collections.checkedSet(Collections.newSetFromMap(new Hashtable<>()), String.class);
            return new Claim(a::isEmpty, () -> a.add("k"));
        });
        all.put("unmodifiable view", () -> {
            var a = new ConcurrentHashMap<String, String>();
            Map<String, String> view = Collections.unmodifiableMap(a);
            return new Claim(() -> view.isEmpty(), () -> a.put("k", "v"));
        });
        all.put("reversed view of a Vector", () -> {
            List<String> a = new Vector<String>().reversed();
            return new Claim(a::isEmpty, () -> a.add("k"));
        });
        all.put("Collections.addAll", () -> {
            Queue<String> a = new ConcurrentLinkedQueue<>();
            return new Claim(a::isEmpty, () -> Collections.addAll(a, "k"));
        });
        all.put("copy constructor", () -> {
            var a = new ConcurrentSkipListSet<String>();
            return new Claim(() -> new ArrayList<>(a).isEmpty(), () -> a.add("k"));
        });
    }
}
