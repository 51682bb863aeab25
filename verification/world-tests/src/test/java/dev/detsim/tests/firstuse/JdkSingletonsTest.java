package dev.detsim.tests.firstuse;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A lazy singleton or a static counter of the JDK must not show a run what earlier runs have done. This test calls each public constructor and
 * static factory without parameters in two runs, and reads the properties of the result.
 */
@Tag("slow")
class JdkSingletonsTest {
    private static final String SAME = "same ";
    private static final String DIFFERENT = "different ";
    private static final List<String> MODULES = List.of("java.base", "java.logging", "java.management", "java.naming",
            "java.net.http", "java.scripting", "java.security.jgss", "java.security.sasl", "java.sql", "java.xml",
            "java.xml.crypto", "jdk.dynalink", "jdk.httpserver", "jdk.management", "jdk.net");

    @Test
    void theFirstCallOfAFactoryEqualsTheNextOne() throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of("-XX:TieredStopAtLevel=1")).toList();
        List<String> lines = AnotherJvm.run(options, AllFactories.class, List.of()).succeeded();

        assertThat(lines).filteredOn(line -> line.startsWith(DIFFERENT))
                .as("factories whose state needs a rule [own] in jdk-static.txt, or [real]").isEmpty();
        assertThat(lines).filteredOn(line -> line.startsWith(SAME)).hasSizeGreaterThan(700);
    }

    /** Runs in a JVM of its own. */
    static final class AllFactories {
        private AllFactories() {
        }

        public static void main(String[] args) throws IOException {
            for (String module : MODULES) {
                for (Executable factory : factoriesOf(ModuleLayer.boot().findModule(module).orElseThrow())) {
                    boolean isSame = observe(factory).equals(observe(factory));
                    System.out.println((isSame ? SAME : DIFFERENT) + factory);
                }
            }
            System.exit(0); // Some initializers start threads.
        }

        private static List<Executable> factoriesOf(Module module) throws IOException {
            Path root = Path.of(URI.create("jrt:/" + module.getName()));
            try (Stream<Path> files = Files.walk(root)) {
                return files.map(file -> root.relativize(file).toString().replace('/', '.'))
                        .filter(file -> file.endsWith(".class"))
                        .map(file -> file.substring(0, file.length() - ".class".length()))
                        .filter(name -> module.isExported(name.substring(0, Math.max(0, name.lastIndexOf('.')))))
                        .<Class<?>>map(name -> Class.forName(module, name))
                        .filter(type -> Modifier.isPublic(type.getModifiers()))
                        .flatMap(type -> Stream.<Executable>concat(Arrays.stream(type.getConstructors()),
                                Arrays.stream(type.getDeclaredMethods()).filter(AllFactories::isStaticFunction)))
                        .filter(factory -> Modifier.isPublic(factory.getModifiers())
                                && factory.getParameterCount() == 0)
                        .sorted(Comparator.comparing(Executable::toString)).toList();
            }
        }

        private static boolean isStaticFunction(Method method) {
            return Modifier.isStatic(method.getModifiers()) && method.getReturnType() != void.class;
        }

        private static String observe(Executable factory) {
            return Feature.use(() -> {
                try {
                    return properties(factory instanceof Constructor<?> constructor ? constructor.newInstance()
                            : ((Method) factory).invoke(null));
                } catch (InvocationTargetException | InstantiationException e) {
                    return e.getClass();
                }
            }, 1);
        }

        private static List<Object> properties(@Nullable Object object) throws IllegalAccessException {
            List<Object> seen = new ArrayList<>();
            for (Method getter : object == null ? List.<Method>of() : gettersOf(object)) {
                try {
                    Object value = getter.invoke(object);
                    seen.add(value instanceof String || value instanceof Number ? value : value == null);
                } catch (InvocationTargetException e) {
                    seen.add(getter.getName() + " throws");
                }
            }
            return seen;
        }

        /** Includes the methods of supertypes, because the object's own class is often not exported. */
        private static List<Method> gettersOf(Object object) {
            return supertypes(object.getClass()).flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                    .filter(method -> method.getName().matches("(get|is|new)[A-Z].*|toString|hashCode"))
                    .filter(method -> method.getParameterCount() == 0 && !Modifier.isStatic(method.getModifiers()))
                    .filter(method -> method.canAccess(object)).distinct()
                    .sorted(Comparator.comparing(Method::toString)).toList();
        }

        private static Stream<Class<?>> supertypes(Class<?> type) {
            return Stream.concat(Stream.of(type),
                    Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()),
                            Arrays.stream(type.getInterfaces()))
                            .flatMap(AllFactories::supertypes));
        }
    }
}
