package java.lang;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The hooks of the names of dynamic proxies. The JDK numbers proxies and their modules as they are made. In a world the
 * number is computed from the interfaces and the loader, so that it does not show what ran before.
 */
public final class DetsimProxyHooks {
    /** The interfaces or the loader that the calling thread is about to number. */
    private static final ThreadLocal<String> SUBJECT = new ThreadLocal<>();
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private DetsimProxyHooks() {
    }

    /** Head of {@code Proxy$ProxyBuilder.defineProxyClass}. Interfaces of one loader differ in their names. */
    public static void defining(Object context, List<Class<?>> interfaces) {
        DetsimOverflowHooks.defining(context, null, null);
        StringBuilder names = new StringBuilder();
        for (Class<?> type : interfaces) {
            names.append(type.getName()).append(',');
        }
        SUBJECT.set(names.toString());
    }

    /** The number of the proxy class. */
    public static long number(AtomicLong counter) {
        return hashOfSubject();
    }

    /** Head of {@code Proxy$ProxyBuilder.getDynamicModule}. Modules of two loaders may have one name. */
    public static void entering(ClassLoader loader) {
        ClassLoader visible = DetsimProjectHooks.visible(loader);
        SUBJECT.set(visible == null ? "" : visible.getClass().getName() + '/' + visible.getName());
    }

    /** Head of {@code MethodHandleProxies.newProxyClass}: each such class has a module of its own. */
    public static void adapting(Class<?> type) {
        SUBJECT.set(type.getName());
    }

    /** The number of the module. */
    public static int moduleNumber(AtomicInteger counter) {
        return (int) (hashOfSubject() >>> Integer.SIZE);
    }

    /** FNV-1a, positive. */
    private static long hashOfSubject() {
        String subject = SUBJECT.get();
        long hash = FNV_OFFSET;
        for (int i = 0; i < subject.length(); i++) {
            hash = (hash ^ subject.charAt(i)) * FNV_PRIME;
        }
        return hash & Long.MAX_VALUE;
    }
}
