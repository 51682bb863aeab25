package java.lang;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;

/** The hooks of reflection on classes whose static fields belong to the process. */
public final class DetsimStaticMemberHooks {
    private static final String GETTER = "$sh";
    private static final String INITIALIZER = "$clinit";
    /** The prefix of the lambdas that the agent creates for method references. */
    private static final String METHOD_REFERENCE = "lambda$$";

    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long MODIFIERS = U.objectFieldOffset(Method.class, "modifiers");
    /** The flag of bridges, which are synthetic: on a method that is not, the agent has set it in the place of {@code synchronized}. */
    private static final int SYNCHRONIZED_BEFORE = 0x40;

    private DetsimStaticMemberHooks() {
    }

    /** The methods of a class as {@code Reflection.filterMethods} gets them, to be seen as they are in the source. */
    public static Method[] hide(Method[] methods) {
        int shown = 0;
        boolean hasGuards = false;
        for (Method method : methods) {
            hasGuards |= DetsimNativeGuard.isRenamed(method);
            shown += isAdded(method) ? 0 : 1;
            int modifiers = method.getModifiers();
            if ((modifiers & SYNCHRONIZED_BEFORE) != 0 && !method.isSynthetic()) {
                U.putInt(method, MODIFIERS, modifiers & ~SYNCHRONIZED_BEFORE | Modifier.SYNCHRONIZED);
            }
        }
        if (shown == methods.length) {
            return methods;
        }
        Method[] left = new Method[shown];
        int i = 0;
        for (Method method : methods) {
            if (hasGuards && DetsimNativeGuard.isGuard(method, methods)) {
                U.putInt(method, MODIFIERS, method.getModifiers() | Modifier.NATIVE);
            }
            if (!isAdded(method)) {
                left[i++] = method;
            }
        }
        return left;
    }

    /** Returns the interfaces of a class without {@link DetsimInheritedCalls}, which the agent adds last. */
    public static Class<?>[] interfaces(Class<?>[] all) {
        return all.length > 0 && all[all.length - 1] == DetsimInheritedCalls.class ? Arrays.copyOf(all, all.length - 1)
                : all;
    }

    private static boolean isAdded(Method method) {
        return method.isSynthetic() && (method.getName().equals(GETTER) || method.getName().equals(INITIALIZER)
                || isMethodReference(method.getName()) || DetsimNativeGuard.isRenamed(method));
    }

    /** The compiler's own lambdas have one more dollar sign, before their number. */
    private static boolean isMethodReference(String name) {
        return name.startsWith(METHOD_REFERENCE) && name.indexOf('$', METHOD_REFERENCE.length()) < 0;
    }

    /** Guard of {@link #offset}: whether each process has its own value of a field. */
    public static boolean isOfProcess(Field field) {
        DetsimHolder holder = DetsimClasses.on && Modifier.isStatic(field.getModifiers())
                ? DetsimHolders.of(field.getDeclaringClass()) : null;
        return holder != null && DetsimStaticHandles.isOfProcess(holder, field.getName(), field.getType());
    }

    /** {@code sun.misc.Unsafe.staticFieldOffset}. */
    public static long offset(Object unsafe, Field field) {
        return DetsimMembers.offsetIfPresent(DetsimHolders.of(field.getDeclaringClass()).getClass(), field.getName());
    }

    /** {@code sun.misc.Unsafe.staticFieldBase}; null for the real one. */
    public static Object base(Object unsafe, Field field) {
        return isOfProcess(field) ? DetsimHolders.of(field.getDeclaringClass()).here() : null;
    }

    /** Result of {@code Lookup.getDirectFieldCommon}. */
    public static MethodHandle field(MethodHandle direct) {
        return DetsimStaticHandles.field(direct);
    }

    /** {@code VarHandles.makeFieldHandle}, as {@code Lookup} calls it. */
    public static VarHandle variable(Object name, Class<?> referring, boolean writable) throws Throwable {
        return DetsimStaticHandles.variable(name, referring, writable);
    }
}
