package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

/**
 * An {@code invokedynamic} instruction whose bootstrap method is outside the JDK, such as any method call in Groovy.
 *
 * <p>
 * A {@link CallSite} is static state: it holds caches and objects of the process that linked it. The JVM therefore links the instruction to a
 * dispatcher, and each process runs the bootstrap method when it first executes the instruction.
 */
final class DetsimCallSite {
    private static final MethodHandle DISPATCHER = find("dispatcher", CallSite.class, MethodHandle.class,
            MethodHandles.Lookup.class, String.class, MethodType.class, Object[].class);
    private static final MethodHandle TARGET = find("target", MethodHandle.class, DetsimCallSite.class);
    private static final MethodHandle MAKE_SITE = DetsimMembers.method("java.lang.invoke.CallSite", "makeSite",
            "(Ljava/lang/invoke/MethodHandle;Ljava/lang/String;Ljava/lang/invoke/MethodType;Ljava/lang/Object;"
                    + "Ljava/lang/Class;)Ljava/lang/invoke/CallSite;");
    private static final AtomicLong KEYS = new AtomicLong();

    private final Long key = KEYS.getAndIncrement();
    /** The result of linking outside simulations. It is kept here, so that it does not prevent the unloading of the caller. */
    private final AtomicReference<@Nullable Object> outside = new AtomicReference<>();
    private final MethodHandle bootstrap;
    private final Class<?> caller;
    private final String name;
    private final MethodType type;
    private final Object[] arguments;

    private DetsimCallSite(MethodHandle bootstrap, Class<?> caller, String name, MethodType type, Object[] arguments) {
        this.bootstrap = bootstrap;
        this.caller = caller;
        this.name = name;
        this.type = type;
        this.arguments = arguments;
    }

    private static MethodHandle find(String name, Class<?> result, Class<?>... parameters) {
        try {
            return DetsimMembers.trusted().findStatic(DetsimCallSite.class, name,
                    MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw new InternalError(e);
        }
    }

    /** Returns a bootstrap method that leaves the call of the given one to each process. */
    static MethodHandle deferring(MethodHandle bootstrap) {
        return DISPATCHER.bindTo(bootstrap).asVarargsCollector(Object[].class);
    }

    /** Called through {@link #DISPATCHER}. */
    static CallSite dispatcher(MethodHandle bootstrap, MethodHandles.Lookup caller, String name, MethodType type,
            Object[] arguments) {
        DetsimCallSite site = new DetsimCallSite(bootstrap, caller.lookupClass(), name, type, arguments);
        return new ConstantCallSite(MethodHandles.foldArguments(MethodHandles.exactInvoker(type), TARGET.bindTo(site)));
    }

    /** Returns the current target in the running process. Called through {@link #TARGET}. */
    static MethodHandle target(DetsimCallSite site) throws Throwable {
        DetsimHolderTable process = DetsimHolderTable.current();
        Object linked = process == DetsimHolderTable.OUTSIDE ? site.outside.get() : process.callSites.get(site.key);
        if (linked == null) {
            linked = site.publish(process, site.link());
        }
        if (linked instanceof LinkageError failure) {
            throw failure;
        }
        return ((CallSite) linked).getTarget();
    }

    /** Returns a new call site, or the error that all later executions of the instruction throw (JVMS 5.4.3). */
    private Object link() throws Throwable {
        try {
            return (CallSite) MAKE_SITE.invokeExact(bootstrap, name, type, (Object) arguments.clone(), caller);
        } catch (LinkageError failure) {
            return failure;
        }
    }

    /** Several threads may run the bootstrap method at once, and all use the first result (JVMS 6.5). */
    private Object publish(DetsimHolderTable process, Object linked) {
        Object first = process == DetsimHolderTable.OUTSIDE ? outside.compareAndExchange(null, linked)
                : process.callSites.putIfAbsent(key, linked);
        return first == null ? linked : first;
    }
}
