package dev.detsim.programs;

import dev.detsim.tests.jvm.AnotherJvm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * A JVM that runs programs.
 *
 * @param java    the command that starts it
 * @param worlds  how many worlds run at once; 0 for a plain JVM, which has never heard of detsim
 * @param options what else it is started with
 */
record Jvm(String java, int worlds, String... options) {
    private static final String JAVA = AnotherJvm.tool("java");

    /** What the library of a program asks of memory, or of native code, is nothing to warn of here. */
    private static final List<String> NO_WARNINGS =
            List.of("--sun-misc-unsafe-memory-access=allow", "--enable-native-access=ALL-UNNAMED");

    /** The certificate of the servers with TLS names none of them. The JDK's client asks for this option once in a JVM. */
    private static final String NO_HOST_NAMES = "-Djdk.internal.httpclient.disableHostnameVerification=true";

    /** With fewer seeds, a JVM is over before C2 would pay. */
    private static final int MANY = 20;

    /** A JVM without the agent. */
    static Jvm plain() {
        return new Jvm(JAVA, 0);
    }

    /** A JVM with the agent. */
    static Jvm worlds(int atOnce, String... options) {
        return new Jvm(JAVA, atOnce, options);
    }

    /** One for another processor, say, if {@code -Dprograms.java} names its command, and options after it. */
    static Stream<Jvm> another() {
        return Stream.ofNullable(System.getProperty("programs.java")).map(command -> command.split(" "))
                .map(words -> new Jvm(words[0], 1, Arrays.copyOfRange(words, 1, words.length)));
    }

    /** How these programs ran there, each under so many seeds. */
    Callable<List<ProgramRun>> runs(List<String> programs, int seeds) {
        return () -> {
            Path file = Files.createTempFile("programs", ".runs");
            try {
                jvm(file, programs, seeds).run().succeeded();
                return Files.readAllLines(file).stream().map(ProgramRun::parse).toList();
            } finally {
                Files.delete(file);
            }
        };
    }

    private AnotherJvm jvm(Path file, List<String> programs, int seeds) {
        var settings = Stream.of(file.toString(), Integer.toString(seeds), Integer.toString(worlds));
        var jvm = AnotherJvm.of(ProgramRuns.class, Stream.concat(settings, programs.stream()).toList()).launcher(java)
                .options("-Xmx2g", NO_HOST_NAMES).options(NO_WARNINGS).options(options);
        if (worlds > 0) {
            jvm.withAgent();
        }
        return seeds < MANY ? jvm : jvm.untuned();
    }
}
