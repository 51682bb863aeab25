package java.lang;

import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.security.AlgorithmConstraints;
import java.security.CryptoPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import jdk.internal.misc.Unsafe;

/**
 * The hooks of static fields of the JDK that have a value in each process. The hooks that read differ in the first
 * value that a process sees. They get the value outside worlds, and the name of the field.
 */
public final class DetsimJdkStaticHooks {
    private static final String IN = "java/lang/System.in";

    private DetsimJdkStaticHooks() {
    }

    private static Object read(Object real, String field, int begin) {
        DetsimWorld w = DetsimWorld.current();
        DetsimStaticFields owner = w == null ? null : w.runtime.ownerOf(field);
        return owner == null ? real : owner.read(field, real, begin);
    }

    /** A field that begins with what it is outside worlds. */
    public static Object same(Object real, String field) {
        return read(real, field, DetsimProcess.SAME);
    }

    /** A field that begins with null. */
    public static Object none(Object real, String field) {
        return read(real, field, DetsimProcess.NONE);
    }

    /** A collection, of which each process has a copy. */
    public static Object copy(Object real, String field) {
        return read(real, field, DetsimProcess.COPY);
    }

    /** An object of which each process has its own, made by the constructor without arguments. */
    public static Object fresh(Object real, String field) {
        return read(real, field, DetsimProcess.NEW);
    }

    /** A field whose first value the simulator knows. */
    public static Object special(Object real, String field) {
        return read(real, field, DetsimProcess.SPECIAL);
    }

    /** A flag that begins with what it is outside worlds. */
    public static boolean sameFlag(boolean real, String field) {
        return DetsimMode.active == 0 ? real : (Boolean) read((Object) real, field, DetsimProcess.SAME);
    }

    /** A flag that begins with false. */
    public static boolean noFlag(boolean real, String field) {
        return DetsimMode.active == 0 ? real : (Boolean) read((Object) real, field, DetsimProcess.NO_FLAG);
    }

    /** A number that begins with what it is outside worlds. */
    public static int sameNumber(int real, String field) {
        return DetsimMode.active == 0 ? real : (Integer) read((Object) real, field, DetsimProcess.SAME);
    }

    /** A number that begins with 0. */
    public static int noNumber(int real, String field) {
        return DetsimMode.active == 0 ? real : (Integer) read((Object) real, field, DetsimProcess.NO_NUMBER);
    }

    /** A field that begins with what the initialiser of its class sets, which runs again in each process that asks. */
    public static Object initial(Object real, String field) {
        return read(real, field, DetsimProcess.INITIAL);
    }

    /** The same for a flag. */
    public static boolean initialFlag(boolean real, String field) {
        return DetsimMode.active == 0 ? real : (Boolean) read((Object) real, field, DetsimProcess.INITIAL);
    }

    /** The same for a number. */
    public static int initialNumber(int real, String field) {
        return DetsimMode.active == 0 ? real : (Integer) read((Object) real, field, DetsimProcess.INITIAL);
    }

    /** The same for a long number. */
    public static long initialLong(long real, String field) {
        return DetsimMode.active == 0 ? real : (Long) read((Object) real, field, DetsimProcess.INITIAL);
    }

    /** Called by such an initialiser when it sets a field. */
    public static void initialize(Object value, String field) {
        DetsimStaticFields owner = DetsimWorld.current().runtime.ownerOf(field);
        if (owner != null) {
            owner.initialize(field, value);
        }
    }

    /** Hook of writes: in a world the process keeps the value, and the real field keeps what it has. */
    public static Object write(Object value, Object real, String field) {
        DetsimWorld w = DetsimWorld.current();
        DetsimStaticFields owner = w == null ? null : w.runtime.ownerOf(field);
        if (owner == null) {
            return value;
        }
        owner.write(field, value);
        return real;
    }

    /** The same for a flag. */
    public static boolean writeFlag(boolean value, boolean real, String field) {
        return (Boolean) write((Object) value, (Object) real, field);
    }

    /** The same for a number. */
    public static int writeNumber(int value, int real, String field) {
        return (Integer) write((Object) value, (Object) real, field);
    }

    /** The same for a long number. */
    public static long writeLong(long value, long real, String field) {
        return (Long) write((Object) value, (Object) real, field);
    }

    /** After each read of {@code System.in}, which only a native writes. */
    public static InputStream in(InputStream real) {
        return (InputStream) read(real, IN, DetsimProcess.SPECIAL);
    }

    /** {@code System.setIn}: of the calling process only. */
    public static boolean setIn(InputStream stream) {
        DetsimWorld w = DetsimWorld.current();
        if (w != null) {
            w.process().fields().write(IN, stream);
        }
        return w != null;
    }

    /** {@code SSLContextImpl.getAvailableProtocols}: asks the calling process's constraints, where the JDK keeps the answer in each enum constant. */
    public static List<Object> availableProtocols(Object candidates) {
        List<Object> available = new ArrayList<>();
        for (Object protocol : candidates == null ? new Object[0] : (Object[]) candidates) {
            String name = (String) Unsafe.getUnsafe().getReference(protocol, Tls.PROTOCOL_NAME);
            if (Tls.CONSTRAINTS.permits(Set.of(CryptoPrimitive.KEY_AGREEMENT), name, null)) {
                available.add(protocol);
            }
        }
        return available;
    }

    /** A constructor of a class of the JDK, whatever its access. To be called in real mode. */
    public static MethodHandle constructor(Class<?> type, Class<?>... parameters) {
        try {
            return Trusted.LOOKUP.findConstructor(type, MethodType.methodType(void.class, parameters));
        } catch (ReflectiveOperationException e) {
            throw new InternalError("this JDK has no such constructor of [" + type.getName() + "]", e);
        }
    }

    /** A static method of a class of the JDK without parameters. To be called in real mode. */
    public static MethodHandle method(Class<?> type, String name, Class<?> result) {
        try {
            return Trusted.LOOKUP.findStatic(type, name, MethodType.methodType(result));
        } catch (ReflectiveOperationException e) {
            throw new InternalError("this JDK has no method [" + type.getName() + "." + name + "]", e);
        }
    }

    /**
     * Defines a hidden class that may use all members of {@code host}, and finds its static method {@code run}, which has no
     * parameters and returns nothing. To be called in real mode.
     */
    public static MethodHandle beside(Class<?> host, byte[] classFile) {
        try {
            MethodHandles.Lookup lookup = Trusted.LOOKUP.in(host).defineHiddenClass(classFile, false,
                    MethodHandles.Lookup.ClassOption.NESTMATE);
            return lookup.findStatic(lookup.lookupClass(), "run", MethodType.methodType(void.class));
        } catch (ReflectiveOperationException e) {
            throw new InternalError("cannot define a class next to [" + host.getName() + "]", e);
        }
    }

    /** The lookup that may do everything, found when it is first needed. */
    private static final class Trusted {
        static final MethodHandles.Lookup LOOKUP = DetsimMembers.trusted();
    }

    /** Looked up at the first use of TLS. By then, {@code ProtocolVersion} has initialized the class of the constraints. */
    private static final class Tls {
        static final long PROTOCOL_NAME = DetsimMembers.offset("sun.security.ssl.ProtocolVersion", "name");
        static final AlgorithmConstraints CONSTRAINTS =
                (AlgorithmConstraints) DetsimMembers.value("sun.security.ssl.SSLAlgorithmConstraints",
                        "DEFAULT_SSL_ONLY");
    }
}
