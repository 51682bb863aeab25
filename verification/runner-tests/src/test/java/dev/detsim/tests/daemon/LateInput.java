package dev.detsim.tests.daemon;

import java.util.HashMap;
import java.util.Map;

/**
 * The ways in which only a late seed of a test can depend on something. Each gives the value 1 in its first version, and another one in its
 * second. In a source, {@code #} stands for the version, and {@code @@} for the package.
 */
enum LateInput {
    METHOD("Part.get()", "Part.java", "class Part { static int get() { return #; } }"),
    METHOD_OF_A_CLASS_FOUND_BY_NAME(
            "((java.util.function.IntSupplier) Class.forName(\"@@.Part\").getConstructor().newInstance()).getAsInt()",
            "Part.java",
            "public class Part implements java.util.function.IntSupplier { public int getAsInt() { return #; } }"),
    METHOD_IN_ANOTHER_THREAD("java.util.concurrent.CompletableFuture.supplyAsync(Part::get).get()", "Part.java",
            "class Part { static int get() { return #; } }"),
    NEW_OVERRIDE("new Part() {}.get()", "Part.java",
            "interface Base { default int get() { return 1; } } interface Part extends Base { /*2 default int get() { return 2; } 2*/ }"),
    ANNOTATION("Part.class.getAnnotation(Deprecated.class).since().charAt(0) - '0'", "Part.java",
            "@Deprecated(since = \"#\") class Part {}"),
    ANNOTATION_OF_A_CLASS_FOUND_BY_NAME(
            "Class.forName(\"@@.Part\").getAnnotation(Deprecated.class).since().charAt(0) - '0'", "Part.java",
            "@Deprecated(since = \"#\") class Part {}"),
    ANNOTATION_OF_A_PACKAGE("getClass().getPackage().getAnnotation(Deprecated.class).since().charAt(0) - '0'",
            "package-info.java", "@Deprecated(since = \"#\")"),
    FIELD_OF_A_FIELD("Part.class.getDeclaredField(\"inner\").getType().getDeclaredFields().length", "Part.java",
            "class Part { Inner inner; } class Inner { int one; /*2 int two; 2*/ }"),
    PER_PROCESS_FIELD("Part.VALUE.get()", "Part.java",
            "class Part { static final java.util.concurrent.atomic.AtomicInteger VALUE = new java.util.concurrent.atomic.AtomicInteger(#); }"),
    SHARED_CONSTANT("Part.VALUE", "Part.java", "class Part { static final int VALUE = Math.abs(#); }"),
    SHARED_CONSTANT_FROM_A_METHOD("Part.VALUE", "Part.java",
            "class Part { static final int VALUE = Source.get(); } class Source { static int get() { return #; } }"),
    FIELD_OF_AN_ENUM("Part.ONLY.value", "Part.java", "enum Part { ONLY; final int value; Part() { value = #; } }"),
    NEW_CLASS(
            "org.junit.platform.commons.support.ReflectionSupport.tryToLoadClass(\"@@.Added\").toOptional().isEmpty() ? 1 : 2",
            "Part.java", "class Part {} /*2 class Added {} 2*/"),
    CLASS_FILE(
            "new String(getClass().getResourceAsStream(\"Part.class\").readAllBytes()).contains(\"version 1\") ? 1 : 2",
            "Part.java", "class Part { String get() { return \"version #\"; } }"),
    RESOURCE("getClass().getResourceAsStream(\"value.txt\").read() - '0'", "target/classes/@@/value.txt", "#"),
    NEW_RESOURCE("getClass().getResource(\"2.txt\") == null ? 1 : 2", "target/classes/@@/#.txt", ""),
    SCANNED_CLASS("getClass().getResource(\"\").openConnection() instanceof java.net.JarURLConnection jar"
            + " ? jar.getJarFile().stream().filter(entry -> entry.getName().matches(\"@@.Part.*\")).count()"
            + " : new java.io.File(getClass().getResource(\"\").toURI()).list((_, name) -> name.startsWith(\"Part\")).length",
            "Part.java", "class Part { /*2 class Inner {} 2*/ }"),
    FILE("new java.io.FileInputStream(\"data/@@\").read() - '0'", "data/@@", "#"),
    DIRECTORY("new java.io.File(\"lists/@@\").list().length", "lists/@@/#", "");

    /** The number of seeds of each test. Only the last one reads the input. */
    static final int SEEDS = 3;
    private static final String TEST = """
            package @@;
            class NAME {
                @dev.detsim.junit.Simulation(seeds = 3)
                void reads(dev.detsim.Sim sim) throws Exception {
                    if (sim.seed() == 2) {
                        org.junit.jupiter.api.Assertions.assertEquals(1, (int) (VALUE));
                    }
                }
            }
            """;

    private final String expression;
    private final String file;
    private final String text;

    LateInput(String expression, String file, String text) {
        this.expression = expression;
        this.file = file;
        this.text = text;
    }

    /**
     * Returns the files of a version, by their paths. There are two equal tests, {@code OneTest} and {@code TwoTest}. The second one cannot see
     * the work that the JVM has done only once for the first.
     */
    Map<String, String> files(String packageName, int version) {
        String directory = packageName.replace('.', '/');
        var files = new HashMap<String, String>();
        for (String test : new String[] {"OneTest", "TwoTest"}) {
            files.put(directory + "/" + test + ".java",
                    TEST.replace("NAME", test).replace("VALUE", expression).replace("@@", packageName));
        }
        String own = (version == 2 ? text.replace("/*2", "").replace("2*/", "") : text).replace("#", "" + version);
        String declaration = "package " + packageName + ";";
        if (file.endsWith(".java")) {
            files.put(directory + "/" + file, file.startsWith("package-info") ? own + declaration : declaration + own);
        } else {
            files.put(
                    file.replace("@@", file.startsWith("target") ? directory : packageName).replace("#", "" + version),
                    own);
        }
        return files;
    }
}
