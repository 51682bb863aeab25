package dev.detsim.runner.jvm;

import dev.detsim.runner.jvm.launch.TestClassPath;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The parts of this JVM that another one needs to be like it.
 *
 * @param java       the launcher of the JDK
 * @param arguments  what this JVM was given, in the order given, by the command line, argument files and the environment
 * @param classPath  where it finds classes
 * @param properties the system properties, those set since the start too
 * @param test       the class loader of the tests
 */
record ThisJvm(Path java, List<String> arguments, List<String> classPath, Properties properties, ClassLoader test) {
    /** As it is now; {@code test} can be found on its class path. */
    static ThisJvm of(Class<?> test, Properties system) {
        return new ThisJvm(Path.of(system.getProperty("java.home"), "bin", "java"),
                ManagementFactory.getRuntimeMXBean().getInputArguments(), classPath(test), system,
                test.getClassLoader());
    }

    /** The tests may have a class loader of their own. One that does not tell where it looks has at least found these two. */
    private static List<String> classPath(Class<?> test) {
        var loaders = Stream.of(test.getClassLoader(), ClassLoader.getSystemClassLoader());
        return Stream
                .concat(loaders.flatMap(Loaders::classPath), Stream.of(test, ThisJvm.class).flatMap(ThisJvm::source))
                .distinct().toList();
    }

    /** The class path without the jars that tools write for one start and then delete: they have nothing but a manifest that names others. */
    List<String> lastingClassPath() {
        return classPath.stream().flatMap(TestClassPath::lasting).distinct().toList();
    }

    /** The file or folder that a class comes from. */
    static Stream<String> source(Class<?> type) {
        return Optional.ofNullable(type.getProtectionDomain().getCodeSource()).map(CodeSource::getLocation).stream()
                .flatMap(Loaders::file);
    }
}
