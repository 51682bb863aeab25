package dev.detsim.tests.verdict;

import java.util.List;
import java.util.stream.Stream;

/** A generated test class, which is one row in the table of {@link OptionPairsTest}. */
record Row(Search search, Kind kind) {
    /** The only generated class that is not a test, so that its calls to stubs get faults. */
    static final String APPLICATION = """
            class Application {
                static int call(int port) throws java.io.IOException { return Triggers.request(port); }
            }
            """;

    /** The call of a row's own main code, in which each bug is a file that stays open after a failed write. */
    static final String MAIN_CALL = "{name}_Main.run(hasFirstBug, hasSecondBug)";

    private static final String MAIN = """
            class {name}_Main {
                static int run(boolean hasFirstBug, boolean hasSecondBug) throws Exception {
                    if (hasFirstBug) first();
                    if (hasSecondBug) second();
                    try (var out = new java.io.FileOutputStream("correct")) { out.write(0); }
                    return 0;
                }
                static void first() throws Exception {
                    var out = new java.io.FileOutputStream("first");
                    out.write(1);
                    out.close();
                }
                static void second() throws Exception {
                    var out = new java.io.FileOutputStream("second");
                    out.write(2);
                    out.close();
                }
            }
            """;

    /** JUnit's default order runs {@code test} before {@code write}. */
    private static final String SOURCE = """
            class {name} {
                static boolean isPolluted;
                final boolean hasFirstBug = {first};
                final boolean hasSecondBug = {second} && Triggers.isEdited();
                int first, second;

                void race() {
                    if (hasFirstBug) first++;
                    if (hasSecondBug) second++;
                }

                {declaration} throws Exception {
                    dev.detsim.api.Detsim.sometimes(true, "a row runs");
                    int state = {state};
                    Assumptions.assumeFalse({aborts});
                    assertFalse(hasFirstBug && state == 1);
                    assertFalse(hasSecondBug && state == 2);
                }

                {sibling} void write() { isPolluted = true; }

                {sibling} void tool() throws Exception {
                    if (Boolean.getBoolean("verdict.fallback")) Triggers.startProcess();
                }
            }
            """;

    /** The behavior of the test. */
    enum Kind {
        PASSES, ABORTS,
        /** Has one bug, which the earlier build has found. */
        FAILS,
        /** Has that bug, and a second one that was added after the earlier build. */
        REGRESSES
    }

    static List<Row> all() {
        return Stream.of(Search.values()).flatMap(search -> Stream.of(Kind.values()).map(kind -> new Row(search, kind)))
                .toList();
    }

    String className() {
        return "sample." + search + "_" + kind;
    }

    String test() {
        return className() + ".test";
    }

    boolean hasBug() {
        return kind == Kind.FAILS || kind == Kind.REGRESSES;
    }

    boolean isPlain() {
        return search.suite != Search.Suite.SIMULATIONS;
    }

    String source() {
        String simulation = "@Simulation(enumerate = \"%s\", races = \"%s\", symptoms = \"%s\") void test(Sim sim)"
                .formatted(search.enumerate, search.check.equals("races") ? "fail" : "off",
                        search == Search.SYMPTOMS ? "fail" : "notice");
        return (SOURCE + (search.state.equals(MAIN_CALL) ? MAIN : "")).replace("{state}", search.state)
                .replace("{name}", search + "_" + kind).replace("{first}", String.valueOf(hasBug()))
                .replace("{second}", String.valueOf(kind == Kind.REGRESSES))
                .replace("{declaration}", isPlain() ? "@Test void test()" : simulation)
                .replace("{aborts}", String.valueOf(kind == Kind.ABORTS))
                .replace("{sibling}", isPlain() ? "@Test" : "");
    }
}
