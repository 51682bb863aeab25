package dev.detsim.tests.points.spellings;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The entry points of the package. */
public final class Spellings {
    private Spellings() {
    }

    /** Returns the names of the spellings that use thread-safe classes. */
    public static List<String> threadSafe() {
        return all().keySet().stream().filter(name -> !plain().contains(name)).toList();
    }

    /** Returns the names of the others. */
    public static List<String> plain() {
        return List.copyOf(PlainObjects.all().keySet());
    }

    /** Lets two threads race for one claim, and returns how many get it. */
    public static int winners(String name, boolean atomically) throws Throwable {
        return create(name).winners(atomically);
    }

    /** Spins until another thread takes the claim. */
    public static void spin(String name) throws Throwable {
        create(name).spinUntilTaken(Duration.ofMillis(1));
    }

    private static Claim create(String name) throws Throwable {
        return Objects.requireNonNull(all().get(name)).create();
    }

    private static Map<String, Claim.Factory> all() {
        Map<String, Claim.Factory> all = new LinkedHashMap<>(InheritedCalls.all());
        all.putAll(IndirectCalls.all());
        all.putAll(JdkState.all());
        all.putAll(PlainObjects.all());
        return all;
    }
}
