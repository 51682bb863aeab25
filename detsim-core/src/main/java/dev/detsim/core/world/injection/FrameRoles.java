package dev.detsim.core.world.injection;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.OwnClasses;
import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.plan.MainNames;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import java.io.File;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Modifier;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies the frames of stacks for all searches. If the build compiles main code and tests separately, the directory tells them apart.
 * Otherwise, only the test classes themselves are test code. All methods run in real mode.
 */
public final class FrameRoles {
    /** Code that loads classes, logs or starts an application. */
    private static final Pattern EXEMPT = Pattern.compile(
            "java\\.(lang\\.ClassLoader|net\\.URLClassLoader|util\\.(ServiceLoader|ResourceBundle|logging\\.)).*|jdk\\.internal\\.loader\\..*"
                    + "|(org\\.(slf4j|apache\\.(log4j|logging\\.log4j|commons\\.logging)|jboss\\.log(ging|manager)|tinylog)|ch\\.qos\\.logback)\\..*"
                    + "|org\\.springframework\\.boot\\.SpringApplication|io\\.quarkus\\.runtime\\.Application");
    /** The name of a generated class can differ between JVMs. The classes that run Kafka and containers belong to detsim. */
    private static final Pattern UNNAMED = Pattern.compile(
            ".*(\\$\\$|\\$Proxy|\\$Mockito|\\$ByteBuddy).*|.*_(Subclass|ClientProxy|Bean)|((com\\.)?sun|javax|dev\\.detsim\\.(kafka|testcontainers))\\..*");
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    /** Matches names such as test-classes, test, integrationTest, testFixtures and shop-1.0-tests.jar. */
    private static final Pattern TEST_OUTPUT = Pattern.compile("test([A-Z-].*)?|.*Test|.*-(tests|test-fixtures)\\.jar");
    private static final Pattern FRAMEWORKS = Pattern.compile("(org\\.(junit|testng)|net\\.jqwik)\\..*");
    /** The application's classes, relative to those of its tests, in the layouts of Maven, Gradle and IntelliJ IDEA. */
    private static final List<String> MAIN_OUTPUT =
            List.of("../classes", "../../java/main", "../../kotlin/main", "../../production");

    private final List<Class<?>> testClasses = new ArrayList<>();
    private final Map<String, Boolean> testOutputs = new HashMap<>(); // never iterated

    /** What a class is to a search. */
    public enum Role {
        MAIN, TEST, FRAMEWORK, EXEMPT, LIBRARY, HIDDEN
    }

    /** Returns the innermost application code on the current stack, or else the innermost test code. */
    Optional<Caller> onStack(boolean isTestThread) {
        List<StackFrame> stack = WALKER.walk(Stream::toList);
        List<StackFrame> own =
                stack.stream().filter(frame -> OwnClasses.contain(frame.getDeclaringClass().getProtectionDomain())
                        && ProgramFrames.isOfProgram(frame.getClassName())).toList();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Class<?> outermost = own.getLast().getDeclaringClass();
        if (!testClasses.contains(outermost) && (isTestThread || stack.stream().skip(stack.indexOf(own.getLast()))
                .anyMatch(frame -> isFramework(frame.getClassName())))) {
            testClasses.add(outermost);
        }
        Optional<StackFrame> application = own.stream().filter(frame -> !isTest(frame.getDeclaringClass())).findFirst();
        StackFrame shown = application.orElse(own.getFirst());
        return Optional.of(new Caller(application.isPresent(), Location.brief(shown.toStackTraceElement()), true));
    }

    /** Returns whether the frames of a class identify a call stack, in the same way in every JVM. */
    static boolean identifiesStack(String className) {
        return ProgramFrames.isOfProgram(className) && !UNNAMED.matcher(className).matches();
    }

    /**
     * Returns the role of a class.
     *
     * @param loader finds a class of the program, or returns null
     * @param main   what counts as main code besides the project's own
     */
    public Role of(String name, Function<String, @Nullable Class<?>> loader, MainNames main) {
        boolean mayBeProgram = ProgramFrames.isOfProgram(name) && !ProgramFrames.isRelay(name);
        Class<?> type = mayBeProgram && (identifiesStack(name) || name.contains("$$")) ? loader.apply(name) : null;
        // Kotlin and Scala give such names to the user's code too. Only a generated class lacks a class file.
        boolean isProgram = mayBeProgram && (identifiesStack(name) || (type != null && !name.contains("CGLIB")
                && ClassFileReader.locate(type.getClassLoader(), name.replace('.', '/')) != null));
        if (isProgram && type != null && hasOutput(type)) {
            if (main.names().contains(name.replaceFirst("\\$.*", ""))) {
                return Role.MAIN; // A package can have tests too, but a class is named on purpose.
            } else if (OwnClasses.contain(type.getProtectionDomain()) || main.include(name, outputOf(type))) {
                return isCompiledAsTest(type) || isTest(type) ? Role.TEST : Role.MAIN;
            } else if (outputOf(type).endsWith(".jar") && isCompiledAsTest(type)) {
                return Role.TEST;
            }
        }
        if (EXEMPT.matcher(name).matches()) {
            return Role.EXEMPT;
        }
        return isFramework(name) ? Role.FRAMEWORK : isProgram ? Role.LIBRARY : Role.HIDDEN;
    }

    private static boolean isFramework(String className) {
        return FRAMEWORKS.matcher(className).matches();
    }

    /** Notes a test class. */
    public void addTest(Class<?> type) {
        if (hasOutput(type)) {
            testClasses.add(type);
        }
    }

    /** Returns whether a class comes from a directory or a jar. */
    private static boolean hasOutput(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source != null && source.getLocation() != null;
    }

    /** Returns whether such a class comes from a directory or a jar that is named for tests, such as {@code test-classes}. */
    private static boolean isCompiledAsTest(Class<?> type) {
        return isNamedForTests(new File(outputOf(type)));
    }

    /** Returns whether one of the project's classes is test code. */
    private boolean isTest(Class<?> type) {
        String output = outputOf(type);
        Class<?> outer = outerOf(type);
        return testOutputs.computeIfAbsent(output, FrameRoles::hasOnlyTests)
                || testClasses.stream().map(FrameRoles::outerOf)
                        .anyMatch(test -> outputOf(test).equals(output)
                                && (outer.isAssignableFrom(test) || test.isAssignableFrom(outer)));
    }

    /** Returns the path of a class's directory or jar, as a URL has it. */
    public static String outputOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().getPath();
    }

    /** Returns the top-level or static class that an inner class belongs to. */
    private static Class<?> outerOf(Class<?> type) {
        try {
            Class<?> enclosing = type.getEnclosingClass();
            return enclosing == null || (type.isMemberClass() && Modifier.isStatic(type.getModifiers())) ? type
                    : outerOf(enclosing);
        } catch (LinkageError enclosingClassIsUnusable) {
            return type;
        }
    }

    /** Returns the directories with the main code of a test's module; none if the build has an unknown layout. */
    public static List<Path> mainOutputsOf(Class<?> test) {
        if (!hasOutput(test) || !isCompiledAsTest(test)) {
            return List.of();
        }
        File output = fileOf(outputOf(test));
        return MAIN_OUTPUT.stream().map(path -> new File(output, path)).filter(File::isDirectory)
                .map(main -> main.toPath().normalize()).toList();
    }

    private static File fileOf(String urlPath) {
        return new File(URLDecoder.decode(urlPath.replace("+", "%2B"), StandardCharsets.UTF_8));
    }

    private static boolean hasOnlyTests(String urlPath) {
        File output = fileOf(urlPath);
        return isNamedForTests(output) && Stream.concat(MAIN_OUTPUT.stream().map(path -> new File(output, path)),
                Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator)).map(File::new))
                .anyMatch(other -> !isNamedForTests(other) && hasClasses(other, ""));
    }

    private static boolean isNamedForTests(File output) {
        return TEST_OUTPUT.matcher(output.getName()).matches()
                || String.valueOf(output.getParent()).endsWith(File.separator + "out" + File.separator + "test");
    }

    private static boolean hasClasses(File directory, String prefix) {
        File[] files = directory.listFiles();
        return files != null && !prefix.equals("dev.detsim.") && Stream.of(files).anyMatch(file -> file.isDirectory()
                ? hasClasses(file, prefix + file.getName() + ".")
                : file.getName().endsWith(".class") && !file.getName().endsWith("-info.class")
                        && ProgramFrames.isOfProgram(prefix + file.getName()));
    }
}
