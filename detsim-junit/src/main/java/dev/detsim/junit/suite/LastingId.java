package dev.detsim.junit.suite;

import java.util.regex.Pattern;
import org.junit.platform.engine.UniqueId;

/** The unique id of a test without what is another one each time that the test is looked for. */
final class LastingId {
    /** JUnit 3 names a suite without a name by its first member, and that by its hash if it is a suite without a name, too. */
    private static final String UNNAMED = "junit.framework.TestSuite@";
    private static final Pattern HASH = Pattern.compile("(?<=" + Pattern.quote(UNNAMED) + ")[0-9a-f]+");

    private LastingId() {
    }

    static String of(UniqueId id) {
        return of(id.toString());
    }

    static String of(String id) {
        return selects(id) ? id : HASH.matcher(id).replaceAll("");
    }

    /** Whether the test can be selected by this id: nothing is found by one without its hash. */
    static boolean selects(String id) {
        return !id.contains(UNNAMED);
    }
}
