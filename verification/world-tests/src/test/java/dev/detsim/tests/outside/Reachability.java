package dev.detsim.tests.outside;

import java.lang.invoke.MethodHandles;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Each method uses an object in one way, drops it, and returns whether it is collected while the method is still running. */
final class Reachability {
    private static @Nullable Object shared;
    private @Nullable Object strong;
    private @Nullable Object cached;
    private WeakReference<Object> weak = new WeakReference<>(null);

    private <T> T watched(T object) {
        strong = object;
        weak = new WeakReference<>(object);
        return object;
    }

    private boolean isCollected() {
        boolean wasWatched = strong != null;
        strong = null;
        cached = null;
        shared = null;
        System.gc();
        return wasWatched && weak.refersTo(null);
    }

    boolean keyOfWeakMap() {
        Map<Object, String> map = new WeakHashMap<>();
        map.put(watched(new Object()), "value");
        return isCollected() && !map.keySet().iterator().hasNext();
    }

    boolean onlyArgument() {
        return new ArrayList<>().add(watched(new Object())) && isCollected();
    }

    boolean thirdArgument() {
        return !new HashMap<>().replace("key", "old", watched(new Object())) && isCollected();
    }

    boolean receiver() {
        return watched(new ArrayList<String>()).add("element") && isCollected();
    }

    boolean argumentOfStaticMethod() {
        return Collections.addAll(watched(new ArrayList<String>()), "element") && isCollected();
    }

    boolean argumentOfConstructor() {
        return new ArrayList<>(watched(new ArrayList<String>())).isEmpty() && isCollected();
    }

    boolean argumentOfCallThatThrows() {
        try {
            new ArrayList<>().set(1, watched(new Object()));
            return false;
        } catch (IndexOutOfBoundsException expected) {
            return isCollected();
        }
    }

    boolean elementOfConcurrentDeque() {
        return new ConcurrentLinkedDeque<>().add(watched(new Object())) && isCollected();
    }

    boolean valueOfAtomic() {
        new AtomicReference<>().set(watched(new Object()));
        return isCollected();
    }

    boolean valueOfVarHandle() throws ReflectiveOperationException {
        MethodHandles.lookup().findVarHandle(Reachability.class, "cached", Object.class).setVolatile(this,
                watched(new Object()));
        return isCollected();
    }

    boolean arrayElement() {
        return new Object[] {watched(new Object())}.length == 1 && isCollected();
    }

    boolean lazyField() {
        if (cached == null) {
            cached = watched(new Object());
            return isCollected();
        }
        return false;
    }

    boolean staticField() {
        shared = watched(new Object());
        return shared == strong && isCollected();
    }

    boolean hashedObject() {
        return watched(new Object()).hashCode() >= 0 && isCollected();
    }

    /** The variable that follows the block reuses the slot in which javac keeps the lock. */
    boolean lock() {
        synchronized (watched(new Object())) {
            cached = "written under the lock";
        }
        Reachability reuse = this;
        return reuse.isCollected();
    }

    boolean classLoader() throws Exception {
        loadPlugin();
        return isCollected();
    }

    private void loadPlugin() throws Exception {
        URL classes = Plugin.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader loader = watched(new URLClassLoader(new URL[] {classes}, null))) {
            Class.forName(Plugin.class.getName(), true, loader);
        }
    }

    /** A class whose static state refers to its loader. */
    static final class Plugin {
        static final List<Object> INSTANCES = new ArrayList<>(List.of(new Plugin()));
    }
}
