package dev.detsim.tests.statics;

import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * The source of some types whose initialisers lead to each other and to objects of subclasses, as a seed draws them. None asks
 * whether an object of another is there already: in a circle, one that all processes share is there before its turn.
 */
final class RandomFamily {
    private static final List<String> TYPES = List.of("A", "B", "C");
    private static final String FRAME = """
            public final class %s {
                static final StringBuilder SEEN = new StringBuilder();
                static int tell(String what) {
                    SEEN.append(what).append(' ');
                    return what.length();
                }
                static int has(Object o) {
                    return o == null ? 0 : 1;
                }
                static void use(java.util.function.IntSupplier use) {
                    try {
                        tell("" + use.getAsInt());
                    } catch (Throwable e) {
                        tell(e.getClass().getSimpleName());
                    }
                }
                public static String run() {
                    %s
                    return SEEN.toString();
                }
                %s
            }
            """;
    private final Random random;

    private RandomFamily(long seed) {
        random = new Random(seed);
    }

    /** The source of a class with this name, whose method {@code run} uses the types and tells what it has seen. */
    static String source(String name, long seed) {
        return new RandomFamily(seed).source(name);
    }

    private String source(String name) {
        StringBuilder types = new StringBuilder();
        StringBuilder uses = new StringBuilder();
        TYPES.forEach(type -> types.append(type(type)));
        for (int i = 0; i < 2 * TYPES.size(); i++) {
            String type = any(TYPES);
            uses.append("use(() -> ").append(any(List.of("T.N", "has(T.I)", "T.I.f(1)", "T.s(1)")).replace("T", type))
                    .append("); ");
        }
        return FRAME.formatted(name, uses, types);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private String type(String name) {
        String form = any(List.of("""
                enum T {
                    X(VALUE) { BODY }, Y { BODY }, Z;
                    FIELDS
                    T(int... numbers) { }
                    public int f(int a) { return a; }
                    static int s(int a) { return a + has(T.I); }
                }
                """, """
                static abstract class T {
                    FIELDS
                    static int s(int a) { return tell("T.s") + a; }
                    public abstract int f(int a);
                    static final class Sub extends T { BODY }
                }
                """, """
                interface T {
                    FIELDS
                    static int s(int a) { assert a > 0; return a; }
                    int f(int a);
                    final class Sub implements T { BODY }
                }
                """));
        String object = any(form.startsWith("enum") ? List.of("X", "Y", "values()[1]")
                : List.of("new Sub()", "new T() { BODY }"));
        List<String> others = TYPES.stream().filter(type -> !type.equals(name)).toList();
        return filled(form.replace("FIELDS", fields(object)).replace("T", name), others);
    }

    private String fields(String object) {
        List<String> fields = new java.util.ArrayList<>(List.of("T I = " + object + ";", "int N = VALUE;"));
        Collections.shuffle(fields, random);
        return "static final " + fields.getFirst() + " static final " + fields.getLast();
    }

    /** Each place gets a body and a value of its own; no field may name those of its own type that come after it. */
    private String filled(String form, List<String> others) {
        String source = form;
        while (source.contains("BODY")) {
            source = source.replaceFirst("BODY", any(List.of("public int f(int a) { assert a > 0; return a + 1; }",
                    "static int calls; public int f(int a) { return a + ++calls; }",
                    "static int calls = VALUE; public int f(int a) { return a + ++calls; }")));
        }
        while (source.contains("VALUE")) {
            String value = any(List.of("7", "tell(\"told\")", "T.N", "T.s(2)"));
            source = source.replaceFirst("VALUE", value.replace("T", any(others)));
        }
        return source;
    }
}
