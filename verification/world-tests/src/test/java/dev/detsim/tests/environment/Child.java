package dev.detsim.tests.environment;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A JVM of its own, whose program may end as it likes, but not by an exception. */
final class Child {
    private static final Duration PATIENCE = Duration.ofSeconds(100);

    private Child() {
    }

    /** Runs a main class with the agent that this JVM has; returns the lines that it printed. */
    static List<String> run(Class<?> main, String... arguments) throws IOException, InterruptedException {
        return run(List.of(), main, arguments);
    }

    /** The same with flags for the JVM. */
    static List<String> run(List<String> flags, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        return lines(Stream.of(AnotherJvm.agent(), AnotherJvm.own("-Ddetsim.share="), flags.stream())
                .flatMap(s -> s).toList(), main, arguments);
    }

    /** The same without the agent. */
    static List<String> runPlainly(Class<?> main, String... arguments) throws IOException, InterruptedException {
        return lines(List.of("-XX:TieredStopAtLevel=1"), main, arguments);
    }

    private static List<String> lines(List<String> options, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        ProcessResult ended = AnotherJvm.of(main, arguments).options(options).limit(PATIENCE).run();
        boolean thrown = ended.lines().stream().anyMatch(line -> line.startsWith("Exception in thread"));
        return ended.status() < 0 || thrown ? ended.fail() : ended.lines();
    }
}
