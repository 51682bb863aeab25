package java.lang;

import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The calls of native methods whose library is simulated. Worlds have a copy of it, and one thread at a time runs that: what C code does is
 * a part of the world, and finds the variables that its process has left. A thread that waits within a call, as for its disk, leaves the
 * copy to others meanwhile. Such a native method {@code name} has a body, which calls {@code detsim$name} outside of worlds, whose code the
 * JVM finds as ever, and {@code detsim$world$name} in them.
 */
public final class DetsimNativeCalls {
    /** Whether a thread runs the code of copies. */
    private static final AtomicBoolean TAKEN = new AtomicBoolean();
    /** The copies; null before the first world, and without the module detsim-natives, which sets it. */
    @SuppressWarnings("NullAway.Init") // It is used only after a simulated library was loaded.
    public static volatile Libraries libraries;

    private DetsimNativeCalls() {
    }

    /** The copies of libraries that worlds have. Calls from C code that call such code again have levels from 0 on. */
    public interface Libraries {
        /** Loads a copy of a library; returns another one to be loaded by the JVM, with the native methods for worlds. In real mode. */
        byte[] load(byte[] file);

        /** The JVM has loaded that one; returns the number of the library. */
        int loaded();

        /** The calling process loads the library of this number, if it has not. */
        void use(int library);

        /** Code of the thread on this carrier begins next. */
        void enter(DetsimCarrier carrier, int level);

        /** The code of this level goes on after a wait. */
        void resume(DetsimCarrier carrier, int level);

        /** The code of this level has ended. */
        void leave(DetsimCarrier carrier, int level);
    }

    /** A native method begins; false if it is to be the real one. A thread that was killed calls no more of them. */
    public static boolean enter() {
        DetsimCarrier c = DetsimCarrier.current();
        if (c == null || c.inside == null) {
            return false;
        }
        checkAlive();
        if (c.nativeCalls == 0) {
            take();
        }
        int level = c.nativeCalls++;
        boolean entered = false;
        try {
            libraries.enter(c, level);
            entered = true;
        } finally {
            if (!entered) {
                end(c);
            }
        }
        return true;
    }

    /** It ends, by whatever. If the thread was killed meanwhile, or what C code has called has failed, that is thrown now. */
    public static void leave() throws Throwable {
        DetsimCarrier c = DetsimCarrier.current();
        libraries.leave(c, c.nativeCalls - 1);
        end(c);
        Throwable thrown = c.thrownInNative;
        c.thrownInNative = null;
        if (thrown != null) {
            throw thrown;
        }
    }

    private static void end(DetsimCarrier c) {
        if (--c.nativeCalls == 0) {
            TAKEN.set(false);
        }
    }

    /** Throws the end of the calling thread if it was killed. */
    public static void checkAlive() {
        DetsimCarrier c = DetsimCarrier.current();
        if (c.inside != null && c.current != null && c.current.dead) {
            throw c.inside.deathOf(c.current);
        }
    }

    /** The calling thread waits within a native method, if it is in one: others may run such code. */
    public static void pause(DetsimCarrier c) {
        if (c.nativeCalls > 0) {
            TAKEN.set(false);
        }
    }

    /** It goes on. */
    public static void resume(DetsimCarrier c) {
        if (c.nativeCalls > 0) {
            take();
            libraries.resume(c, c.nativeCalls - 1);
        }
    }

    private static void take() {
        for (int looks = 0; !TAKEN.compareAndSet(false, true); looks++) {
            DetsimPatience.pause(looks);
        }
    }
}
