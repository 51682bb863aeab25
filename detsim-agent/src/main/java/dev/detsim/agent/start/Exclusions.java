package dev.detsim.agent.start;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** Classes that are never rewritten: detsim itself, and what starts tests. JUnit is rewritten, as it runs in worlds, too. */
final class Exclusions {
    /** None begins with another. */
    private static final NavigableSet<String> PREFIXES =
            new TreeSet<>(List.of("java/lang/Detsim", "dev/detsim/api/", "dev/detsim/core/", "dev/detsim/net/",
                    "dev/detsim/fs/", "dev/detsim/natives/", "dev/detsim/runner/", "dev/detsim/junit/",
                    "dev/detsim/agent/", "dev/detsim/postgres/", "dev/detsim/workload/", "net/bytebuddy/",
                    "dev/detsim/servers/", "org/jacoco/", "reactor/blockhound/BlockHoundRuntime",
                    "reactor/blockhound/shaded/", "io/opentelemetry/javaagent/",
                    "org/apache/maven/surefire/",
                    "worker/org/gradle/",
                    "org/gradle/", "com/intellij/", "org/jetbrains/capture/", "org/openjdk/jmh/"));
    private static final String API = "dev/detsim/";
    /** Decides on what is in the class files that programs make. */
    private static final String RANDOM_NAMES = "net/bytebuddy/utility/RandomString";

    private Exclusions() {
    }

    static boolean contains(String className) {
        String prefix = PREFIXES.floor(className);
        return prefix != null && className.startsWith(prefix) && !className.equals(RANDOM_NAMES) || isApi(className);
    }

    /** The classes of the package itself, not those below it. */
    private static boolean isApi(String className) {
        return className.startsWith(API) && className.indexOf('/', API.length()) < 0;
    }
}
