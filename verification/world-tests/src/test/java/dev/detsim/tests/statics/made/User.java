package dev.detsim.tests.statics.made;

import java.util.function.Supplier;

/** Uses the other class as code does: the JVM initialises it when it links the instruction. */
public final class User {
    private User() {
    }

    /** By {@code new}. */
    public static void makes() {
        new Late();
    }

    /** By a read of a static field. */
    public static void reads() {
        Register.known(String.valueOf(Late.MARK));
    }

    /** By a call of a static method. */
    public static void calls() {
        Late.number();
    }

    /** By a reference to its constructor. */
    public static void refers() {
        Supplier<Object> constructor = Late::new;
        constructor.get();
    }

    /** By name. */
    public static void names() throws ClassNotFoundException {
        Class.forName(Late.class.getName());
    }
}
