package dev.detsim.runner.jvm.daemon;

import java.lang.StackWalker.StackFrame;
import java.nio.file.spi.FileTypeDetector;
import java.util.List;
import java.util.ResourceBundle;
import java.util.Set;

/**
 * Tells from the stack whether what code reads from a file or a property can outlive the build. The nearest frame of one of these kinds decides:
 *
 * <ul>
 * <li>The project's classes end with the build, and detsim resets its own state.
 * <li>A class initializer runs once in a JVM.
 * <li>The JDK may keep whatever it reads, unless its code only passes a call on, as a stream or reflection does.
 * </ul>
 *
 * <p>Other frames of libraries decide nothing, because their static fields are dropped or reset after each build.
 */
final class Readers {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final List<Class<?>> LISTENERS =
            List.of(Readers.class, RememberedFiles.class, RememberedProperties.class);
    /** The JDK's packages that read a file only for their caller. */
    private static final Set<String> PASSING = Set.of("java.io", "java.net", "java.security", "java.util",
            "java.util.function", "java.util.jar", "java.util.stream", "java.util.zip", "jdk.internal.loader",
            "jdk.internal.reflect", "jdk.internal.vm", "jdk.nio.zipfs", "sun.net.www", "sun.net.www.protocol.file");
    /** The same, with their subpackages. */
    private static final List<String> PASSING_TREES =
            List.of("java.lang", "java.nio", "java.util.concurrent", "sun.nio", "com.sun.tools.javac");

    private volatile Set<String> project = Set.of();

    /** Sets the packages whose classes end with each build. */
    void setProject(Set<String> packages) {
        project = Set.copyOf(packages);
    }

    /** Returns whether the code that has called a listener may keep what it finds for a later build. */
    boolean mayRemember() {
        return STACK.walk(stream -> {
            var frames = stream.iterator();
            var frame = frames.next();
            while (isListener(frame) && frames.hasNext()) {
                frame = frames.next();
            }
            for (; frames.hasNext() && !endsWithBuild(frame.getDeclaringClass()); frame = frames.next()) {
                if (remembers(frame)) {
                    return true;
                }
            }
            return false;
        });
    }

    private static boolean isListener(StackFrame frame) {
        return LISTENERS.contains(frame.getDeclaringClass());
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean endsWithBuild(Class<?> type) {
        return !isOfJdk(type) && (type.getName().startsWith("dev.detsim.") || project.contains(type.getPackageName())
                || type.getClassLoader() != ClassLoader.getSystemClassLoader());
    }

    private static boolean remembers(StackFrame frame) {
        var type = frame.getDeclaringClass();
        return (isOfJdk(type) && !isPassing(type)) || frame.getMethodName().equals("<clinit>");
    }

    @SuppressWarnings("ReferenceEquality") // Layers have no other equality.
    private static boolean isOfJdk(Class<?> type) {
        return type.getModule().getLayer() == ModuleLayer.boot();
    }

    private static boolean isPassing(Class<?> type) {
        String name = type.getPackageName();
        for (String tree : PASSING_TREES) {
            if (name.startsWith(tree)) {
                return !FileTypeDetector.class.isAssignableFrom(type); // It keeps the tables of content types.
            }
        }
        return PASSING.contains(name) && !type.getName().startsWith(ResourceBundle.class.getName());
    }
}
