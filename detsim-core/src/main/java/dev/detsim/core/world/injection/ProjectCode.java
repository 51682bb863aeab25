package dev.detsim.core.world.injection;

import dev.detsim.agent.OwnClasses;
import dev.detsim.core.driver.Calls.Caller;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import java.io.File;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Modifier;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a project's application code from its test code. If the build compiles the two separately, the directory decides. Otherwise, only the
 * test classes themselves are test code. All methods run in real mode.
 */
public final class ProjectCode {
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    /** Matches names such as test-classes, test, integrationTest, testFixtures and shop-1.0-tests.jar. */
    private static final Pattern TEST_OUTPUT = Pattern.compile("test([A-Z-].*)?|.*Test|.*-(tests|test-fixtures)\\.jar");
    private static final Pattern FRAMEWORKS = Pattern.compile("(org\\.(junit|testng)|net\\.jqwik)\\..*");
    /** The application's classes, relative to those of its tests, in the layouts of Maven, Gradle and IntelliJ IDEA. */
    private static final List<String> MAIN_OUTPUT =
            List.of("../classes", "../../java/main", "../../kotlin/main", "../../production");

    private final List<Class<?>> testClasses = new ArrayList<>();
    private final Map<String, Boolean> testOutputs = new HashMap<>(); // never iterated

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

    /** Returns whether a class belongs to a test framework. */
    public static boolean isFramework(String className) {
        return FRAMEWORKS.matcher(className).matches();
    }

    /** Notes a test class. */
    public void addTest(Class<?> type) {
        if (hasOutput(type)) {
            testClasses.add(type);
        }
    }

    /** Returns whether a class comes from a directory or a jar. */
    public static boolean hasOutput(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        return source != null && source.getLocation() != null;
    }

    /** Returns whether such a class comes from a jar of tests. */
    public static boolean isInJarOfTests(Class<?> type) {
        return outputOf(type).endsWith(".jar") && isCompiledAsTest(type);
    }

    /** Returns whether such a class comes from a directory or a jar that is named for tests, such as {@code test-classes}. */
    public static boolean isCompiledAsTest(Class<?> type) {
        return isNamedForTests(new File(outputOf(type)));
    }

    /** Returns whether one of the project's classes is test code. */
    public boolean isTest(Class<?> type) {
        String output = outputOf(type);
        Class<?> outer = outerOf(type);
        return testOutputs.computeIfAbsent(output, ProjectCode::hasOnlyTests)
                || testClasses.stream().map(ProjectCode::outerOf)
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

    private static boolean hasOnlyTests(String urlPath) {
        var output = new File(URLDecoder.decode(urlPath.replace("+", "%2B"), StandardCharsets.UTF_8));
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
