package dev.detsim.tests.points.spellings;

import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;

/**
 * An int field that is accessed through {@code sun.misc.Unsafe}. Naming that class in source code is a compiler warning that cannot be
 * suppressed, so {@link LambdaMetafactory} generates the classes that call it.
 */
record UnsafeField(Object owner, long offset, Get get, Put ordered, Put plain, Swap swap) {
    interface Get {
        int call(Object owner, long offset);
    }

    interface Put {
        void call(Object owner, long offset, int value);
    }

    interface Swap {
        boolean call(Object owner, long offset, int expected, int value);
    }

    static UnsafeField of(Object owner, String name) throws Throwable {
        Field instance = Class.forName("sun.misc.Unsafe").getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object unsafe = instance.get(null);
        long offset = (long) unsafe.getClass().getMethod("objectFieldOffset", Field.class).invoke(unsafe,
                owner.getClass().getDeclaredField(name));
        return new UnsafeField(owner, offset, bind(unsafe, "getIntVolatile", Get.class),
                bind(unsafe, "putOrderedInt", Put.class), bind(unsafe, "putInt", Put.class),
                bind(unsafe, "compareAndSwapInt", Swap.class));
    }

    private static <T> T bind(Object unsafe, String name, Class<T> form) throws Throwable {
        Method call = form.getMethods()[0];
        MethodType type = MethodType.methodType(call.getReturnType(), call.getParameterTypes());
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        return form.cast(LambdaMetafactory.metafactory(lookup, "call", MethodType.methodType(form, unsafe.getClass()),
                type, lookup.findVirtual(unsafe.getClass(), name, type), type).getTarget().invoke(unsafe));
    }

    int getVolatile() {
        return get.call(owner, offset);
    }

    void putOrdered(int value) {
        ordered.call(owner, offset, value);
    }

    void put(int value) {
        plain.call(owner, offset, value);
    }

    boolean compareAndSwap(int expected, int value) {
        return swap.call(owner, offset, expected, value);
    }
}
