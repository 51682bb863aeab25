package shop;

import java.io.File;

/** Prints a test's name and the settings that it sees. */
public final class Probe {
    public static void show(String test) {
        System.out.println("seen " + System.getenv("ROW") + " " + test + " color=" + System.getProperty("color")
                + " given=" + System.getProperty("given") + " variable=" + System.getenv("VARIABLE")
                + " inherited=" + (System.getenv("INHERITED") != null) + " directory="
                + new File("").getAbsoluteFile().getName()
                + " assertions=" + Probe.class.desiredAssertionStatus() + " module=" + Probe.class.getModule().getName()
                + " extra=" + has("extra.properties") + " library=" + has("org/objenesis/Objenesis.class") + ";");
        if (test.equals(System.getProperty("fails"))) {
            throw new AssertionError(test + " fails");
        }
    }

    private static boolean has(String resource) {
        return Probe.class.getClassLoader().getResource(resource) != null;
    }
}
