package dev.detsim.libraries;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;

/** What the works come to in a JVM that has never heard of detsim. */
final class Plain {
    private static final List<String> LINES = lines();

    private Plain() {
    }

    /** Returns a JVM without the agent, which does not warn of the memory access of Netty and Scala. */
    static AnotherJvm jvm(Class<?> main, String... arguments) {
        return AnotherJvm.of(main, arguments).options("--sun-misc-unsafe-memory-access=allow");
    }

    private static List<String> lines() {
        try {
            return jvm(Digests.class).options("-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8").run().succeeded();
        } catch (Exception e) {
            throw new AssertionError("no plain JVM", e);
        }
    }

    /** The digests of a work. */
    static List<String> digests(Works work) {
        return LINES.stream().filter(line -> line.startsWith(work + " ")).toList();
    }
}
