package dev.detsim.tests.outside;

import java.io.ObjectStreamClass;
import java.io.Serializable;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** What reflection and serialization say about classes that the agent rewrites. */
@SuppressWarnings("serial") // the default serialVersionUID is under test
final class Introspection {
    /** Has static state, synchronized methods and a method reference that becomes a scheduling point. */
    static class Account implements Serializable {
        static final List<String> NAMES = new ArrayList<>();
        static int count = 3;
        final AtomicInteger balance = new AtomicInteger();

        static synchronized int next() {
            return count++;
        }

        synchronized IntSupplier reader() {
            return balance::get;
        }
    }

    interface Sized {
        List<String> UNITS = new ArrayList<>();

        int size();
    }

    /** Implements its interface with a method of the JDK. */
    static final class Inheriting extends ArrayList<String> implements Sized {
    }

    enum Color {
        RED, GREEN
    }

    private static Stream<Class<?>> types() {
        return Stream.of(Account.class, Sized.class, Inheriting.class, Color.class);
    }

    private static List<String> sorted(Stream<?> members) {
        return members.map(String::valueOf).sorted().toList();
    }

    Object fields() {
        return sorted(types().flatMap(type -> Stream.of(type.getDeclaredFields())));
    }

    Object methods() {
        return sorted(types().flatMap(type -> Stream.of(type.getDeclaredMethods())));
    }

    Object constructors() {
        return sorted(types().flatMap(type -> Stream.of(type.getDeclaredConstructors())));
    }

    Object interfaces() {
        return types().map(type -> List.of(type.getInterfaces()) + " " + List.of(type.getGenericInterfaces())).toList();
    }

    Object nestedClasses() {
        return sorted(types().flatMap(
                type -> Stream.concat(Stream.of(type.getDeclaredClasses()), Stream.of(type.getNestMembers()))));
    }

    Object serialVersions() {
        return types().map(type -> ObjectStreamClass.lookupAny(type).getSerialVersionUID()).toList();
    }

    Object staticFieldByReflectionAndHandle() throws ReflectiveOperationException {
        Field field = Account.class.getDeclaredField("count");
        field.setInt(null, 7);
        return List.of(Account.next(), field.get(null),
                MethodHandles.lookup().findStaticVarHandle(Account.class, "count", int.class).getAndAdd(2),
                Account.count);
    }

    void writeToFinalField() throws ReflectiveOperationException {
        Field field = Account.class.getDeclaredField("NAMES");
        field.setAccessible(true);
        field.set(null, List.of());
    }

    Object closedPackage() throws ReflectiveOperationException {
        return List.of(ArrayList.class.getDeclaredField("size").trySetAccessible(),
                Object.class.getModule().isOpen("java.util", getClass().getModule()));
    }
}
