package dev.detsim.tests.environment;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Level;

/** Objects that worlds share, and what they hash to; also a program that runs the worlds of its arguments, in this order. */
final class OldObjects {
    private static final Object LOCK = new Object();
    private static final ReentrantLock OTHER_LOCK = new ReentrantLock();
    private static final int[] ARRAY = {1, 2, 3};
    private static final List<Token> TOKENS = List.of(new Token("a"), new Token("b"));

    private OldObjects() {
    }

    /** Initialised by whatever world comes first. */
    private static final class Lazy {
        static final Object LOCK = new Object();
        static final Thread THREAD = new Thread(() -> {});
    }

    /** Hashed by identity, and shared where it is in a static field, as it cannot change. */
    private static final class Token {
        final String name;

        Token(String name) {
            this.name = name;
        }
    }

    /** What a program makes before its worlds and hands to them. */
    static final class Handed {
        private final List<Token> list = new ArrayList<>(List.of(new Token("c"), new Token("d")));
        private final AtomicReference<Object> changing = new AtomicReference<>();
        private final Object[][] arrays = {{new Token("e")}, {new int[0]}};
        private final Supplier<Object> lambda;
        private final Handed itself = this;
        private final Object stranger = Proxy.newProxyInstance(new URLClassLoader(new URL[0]),
                new Class<?>[] {Runnable.class}, (proxy, method, arguments) -> null);
        /** By this way no old object is found. */
        private final Reference<Token> weak;

        Handed(Token weaklyHeld) {
            Token captured = new Token("f");
            lambda = () -> captured;
            weak = new WeakReference<>(weaklyHeld);
        }

        private List<Object> all() {
            return List.of(this, itself.list, list.get(0), list.get(1), changing.get(), arrays, arrays[0][0],
                    arrays[1][0],
                    lambda, lambda.get(), stranger, stranger.getClass().getClassLoader());
        }
    }

    private static Map<String, Object> shared() {
        Map<String, Object> all = new LinkedHashMap<>();
        all.put("element of a shared list", TOKENS.get(0));
        all.put("another element", TOKENS.get(1));
        all.put("module without a name", OldObjects.class.getModule());
        all.put("protection domain", OldObjects.class.getProtectionDomain());
        all.put("currency", Currency.getInstance("EUR"));
        all.put("string constant", "a constant");
        all.put("boxed number", 5);
        all.put("boxed flag", true);
        all.put("boxed character", 'c');
        all.put("enum", TimeUnit.DAYS);
        all.put("class", OldObjects.class);
        all.put("lambda", lambda());
        all.put("method reference", (Function<String, String>) String::strip);
        all.put("empty list", Collections.emptyList());
        all.put("natural order", Comparator.naturalOrder());
        all.put("character set", StandardCharsets.UTF_8);
        all.put("runtime", Runtime.getRuntime());
        all.put("constant of a class that is as it was", Level.INFO);
        return all;
    }

    private static Supplier<String> lambda() {
        return () -> "constant";
    }

    /** What shared objects, and then new ones, hash to in the world of a seed. */
    static List<String> inWorld(long seed, Handed handed) {
        List<String> lines = new ArrayList<>();
        handed.changing.set(new Token("for one world"));
        World.run(seed, sim -> {
            handed.all().forEach(o -> lines.add("handed " + System.identityHashCode(o)));
            shared().forEach((name, o) -> lines.add(name + " " + System.identityHashCode(o)));
            List.of(LOCK, OTHER_LOCK, ARRAY, Lazy.LOCK, Lazy.THREAD)
                    .forEach(o -> lines.add("new, in a static field " + System.identityHashCode(o)));
            lines.add("new ones " + System.identityHashCode(new Object()) + " " + System.identityHashCode(new int[1])
                    + " "
                    + System.identityHashCode(new ReentrantLock()) + " " + System.identityHashCode(new Token("new")));
        });
        return lines;
    }

    /** What an old object hashes to that nothing names. */
    private static String namelessInWorld(long seed, Handed handed) {
        List<String> lines = new ArrayList<>();
        World.run(seed, sim -> lines.add("nameless " + System.identityHashCode(handed.weak.get())));
        return lines.getFirst();
    }

    /** Prints what each seed sees. */
    public static void main(String[] args) {
        Token weaklyHeld = new Token("weakly held");
        Handed handed = new Handed(weaklyHeld);
        Arrays.stream(args).map(Long::valueOf).forEach(seed -> {
            inWorld(seed, handed).forEach(line -> System.out.println("seed " + seed + " " + line));
            System.out.println("seed " + seed + " " + namelessInWorld(seed, handed));
        });
        Reference.reachabilityFence(weaklyHeld);
    }
}
