package java.lang;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;

/**
 * Method handles and var handles of static fields; reflection is built on them, too. They access the field of the
 * running process. Access has been checked on the real field.
 */
public final class DetsimStaticHandles {
    private DetsimStaticHandles() {
    }

    /** Made when the first handle is: {@code java.lang.invoke} is initialised then. */
    private static final class Access {
        static final MethodHandles.Lookup TRUSTED = DetsimMembers.trusted();
        static final MethodHandle MAKE = DetsimMembers.method("java.lang.invoke.VarHandles", "makeFieldHandle",
                "(Ljava/lang/invoke/MemberName;Ljava/lang/Class;Z)Ljava/lang/invoke/VarHandle;")
                .asType(MethodType.methodType(VarHandle.class, Object.class, Class.class, boolean.class));
    }

    /** Result of {@code Lookup.getDirectFieldCommon}. */
    public static MethodHandle field(MethodHandle direct) {
        if (!DetsimClasses.on || !isOfStaticField(direct.type())) {
            return direct;
        }
        MethodHandleInfo info = Access.TRUSTED.revealDirect(direct);
        DetsimHolder holder = DetsimHolders.of(info.getDeclaringClass());
        return holder == null ? direct : ofProcess(direct, info, holder);
    }

    private static boolean isOfStaticField(MethodType type) {
        return type.parameterCount() == (type.returnType() == void.class ? 1 : 0);
    }

    private static MethodHandle ofProcess(MethodHandle direct, MethodHandleInfo info, DetsimHolder holder) {
        try {
            Class<?> type = holder.getClass();
            MethodHandle here = here(type);
            boolean setter = direct.type().returnType() == void.class;
            Class<?> fieldType = setter ? direct.type().parameterType(0) : direct.type().returnType();
            if (!isOfProcess(holder, info.getName(), fieldType)) {
                return MethodHandles.foldArguments(direct, here.asType(MethodType.methodType(void.class)));
            }
            MethodHandle own = setter ? Access.TRUSTED.findSetter(type, info.getName(), fieldType)
                    : Access.TRUSTED.findGetter(type, info.getName(), fieldType);
            return MethodHandles.collectArguments(own, 0, here);
        } catch (ReflectiveOperationException e) {
            throw new InternalError(e);
        }
    }

    private static MethodHandle here(Class<?> holder) throws ReflectiveOperationException {
        return Access.TRUSTED.findStatic(holder, "get", MethodType.methodType(holder));
    }

    /** Returns whether a holder has a static field of its class. Reflection would load the types of all other fields too. */
    static boolean isOfProcess(DetsimHolder holder, String name, Class<?> type) {
        if (DetsimMembers.offsetIfPresent(holder.getClass(), name) == 0) {
            return false;
        }
        DetsimMode.enterReal();
        try {
            return Access.TRUSTED.findGetter(holder.getClass(), name, type) != null;
        } catch (ReflectiveOperationException hasOtherTypeOrIsStatic) {
            return false;
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * Links an access to a static field, of the process or shared. Errors are those of the instruction that it
     * replaces.
     */
    public static CallSite resolve(MethodHandles.Lookup caller, String name, MethodType type, Class<?> owner) {
        try {
            return new ConstantCallSite(
                    type.parameterCount() == 0 ? caller.findStaticGetter(owner, name, type.returnType())
                            : caller.findStaticSetter(owner, name, type.parameterType(0)));
        } catch (NoSuchFieldException e) {
            throw new NoSuchFieldError(name);
        } catch (IllegalAccessException e) {
            throw new IllegalAccessError(e.getMessage());
        }
    }

    /** {@code VarHandles.makeFieldHandle}, as {@code Lookup} calls it. */
    public static VarHandle variable(Object name, Class<?> referring, boolean writable) throws Throwable {
        VarHandle real = (VarHandle) Access.MAKE.invokeExact(name, referring, writable);
        Member member = (Member) name;
        if (!DetsimClasses.on || !Modifier.isStatic(member.getModifiers())) {
            return real;
        }
        DetsimHolder holder = DetsimHolders.of(member.getDeclaringClass());
        if (holder == null || !isOfProcess(holder, member.getName(), real.varType())) {
            return real;
        }
        VarHandle own = Access.TRUSTED.findVarHandle(holder.getClass(), member.getName(), real.varType());
        return MethodHandles.collectCoordinates(own, 0, here(holder.getClass()));
    }
}
