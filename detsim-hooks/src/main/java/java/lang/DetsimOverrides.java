package java.lang;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Member;

/**
 * Finds out whether a class overrides a method, as the JVM's linker does. {@code Class.getMethod} would load the classes in the signatures
 * of all public methods, and fail if one is an optional dependency that is missing.
 */
public final class DetsimOverrides {
    /** The public methods of {@code Lookup} would return the hook of an intercepted method. */
    private static final MethodHandle RESOLVE = DetsimMembers
            .special("java.lang.invoke.MethodHandles$Lookup", "resolveOrFail",
                    "(BLjava/lang/Class;Ljava/lang/String;Ljava/lang/invoke/MethodType;)Ljava/lang/invoke/MemberName;")
            .asType(MethodType.methodType(Member.class, MethodHandles.Lookup.class, byte.class, Class.class,
                    String.class, MethodType.class));
    private static final MethodHandles.Lookup TRUSTED = DetsimMembers.trusted();

    private DetsimOverrides() {
    }

    /** Returns whether a class has another form of an instance method than its superclass {@code base}. Call in real mode. */
    public static boolean overrides(Class<?> type, Class<?> base, String name, MethodType signature) {
        try {
            Member method = (Member) RESOLVE.invokeExact(TRUSTED, (byte) MethodHandleInfo.REF_invokeVirtual, type, name,
                    signature);
            return method.getDeclaringClass() != base;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new InternalError("cannot find [" + name + "] in [" + type.getName() + "]", e);
        }
    }
}
