package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A static initializer of the JDK runs once per JVM, so it must not change the run that triggers it. */
@Tag("slow")
class JdkInitializersTest {
    private static final String SAME = "same ";
    private static final String DIFFERENT = "different ";
    private static final List<String> MODULES = List.of("java.base", "java.logging", "java.management", "java.naming",
            "java.net.http", "java.prefs", "java.rmi", "java.scripting", "java.security.jgss", "java.security.sasl",
            "java.sql", "java.xml", "java.xml.crypto", "jdk.dynalink", "jdk.httpserver", "jdk.net", "jdk.zipfs");

    @Test
    void theRunThatInitializesAClassEqualsTheNextOne() throws Exception {
        List<String> lines = AnotherJvm.run(AnotherJvm.agent().toList(), AllClasses.class, List.of()).succeeded();

        assertThat(lines).filteredOn(line -> line.startsWith(DIFFERENT))
                .as("classes that need a rule [init] in upcall.txt").isEmpty();
        assertThat(lines).filteredOn(line -> line.startsWith(SAME)).hasSizeGreaterThan(2_000);
    }

    /** Runs in a JVM of its own. */
    static final class AllClasses {
        private AllClasses() {
        }

        public static void main(String[] args) throws IOException {
            for (String module : MODULES) {
                for (String name : classesWithInitializer(module)) {
                    boolean isSame = observe(name).equals(observe(name));
                    System.out.println((isSame ? SAME : DIFFERENT) + name);
                }
            }
            System.exit(0); // Some initializers start threads.
        }

        private static List<String> classesWithInitializer(String module) throws IOException {
            List<String> names = new ArrayList<>();
            try (Stream<Path> files = Files.walk(Path.of(URI.create("jrt:/" + module)))) {
                for (Path file : files.filter(path -> path.toString().endsWith(".class")).sorted().toList()) {
                    ClassModel type = ClassFile.of().parse(file);
                    if (type.methods().stream().anyMatch(method -> method.methodName().equalsString("<clinit>"))) {
                        names.add(type.thisClass().asInternalName().replace('/', '.'));
                    }
                }
            }
            return names;
        }

        /** The visits show scheduling points, which the hash includes only while another thread is ready. */
        private static List<Object> observe(String name) {
            RunResult run = Worlds.run(RunOptions.of(1).shown(Printing.NOTHING)
                    .recorded(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withPositions()),
                    _ -> initialize(name));
            return List.of(run.hash(), run.nanos(), run.recording().sites().visits());
        }

        @SuppressWarnings("EmptyCatch") // A few initializers fail when they are triggered out of their usual order.
        private static void initialize(String name) throws ClassNotFoundException {
            try {
                Class.forName(name);
            } catch (Error _) {}
        }
    }
}
