package dev.detsim.runner.jvm.daemon;

import dev.detsim.core.run.InputTracker;
import java.lang.StackWalker.StackFrame;
import java.nio.file.spi.FileTypeDetector;
import java.util.List;
import java.util.Optional;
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
    /** The cache of this package is emptied before each build. */
    private static final String JAR_URLS = "sun.net.www.protocol.jar";
    /** The JDK's packages that read a file only for their caller. */
    private static final Set<String> PASSING = Set.of("java.io", "java.net", "java.security", "java.util",
            "java.util.function", "java.util.jar", "java.util.stream", "java.util.zip", "jdk.internal.loader",
            "jdk.internal.reflect", "jdk.internal.vm", "jdk.nio.zipfs", "sun.net.www", "sun.net.www.protocol.file",
            JAR_URLS);
    /** The same, with their subpackages. */
    private static final List<String> PASSING_TREES =
            List.of("java.lang", "java.nio", "java.util.concurrent", "sun.nio", "com.sun.tools.javac");

    private volatile Set<String> project = Set.of();

    /** Who may keep a result until the end of the build. */
    sealed interface Keeper {
        /** It cannot reach a run in this way. */
        record None() implements Keeper {
        }

        /** The caller's world. */
        record World() implements Keeper {
        }

        /** A class of the project, whose static initializer runs once for all worlds. */
        record Initializer(String type) implements Keeper {
        }

        /** The JDK, or a library that all worlds share. */
        record Jvm() implements Keeper {
        }
    }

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

    /** Returns whether the calling thread reads a jar for a class loader, or for a URL. */
    boolean isOpeningJar() {
        return STACK.walk(frames -> frames.map(StackFrame::getClassName).anyMatch(
                name -> name.startsWith(JAR_URLS) || name.equals("jdk.internal.loader.URLClassPath$JarLoader")));
    }

    /** Returns who may keep the result of the project's code that the calling thread runs outside of a simulated process. */
    Keeper keeperOfCode() {
        return STACK.walk(frames -> frames.dropWhile(frame -> !isOfProject(frame.getDeclaringClass()))
                .flatMap(frame -> keeperOfCode(frame).stream()).findFirst()).orElse(new Keeper.Jvm());
    }

    /** detsim itself calls such code only to describe the objects of a world. */
    private Optional<Keeper> keeperOfCode(StackFrame frame) {
        var type = frame.getDeclaringClass();
        if (isOfProject(type) && isInitializer(frame)) {
            return Optional.of(new Keeper.Initializer(type.getName()));
        } else if (isOfDetsim(type) && InputTracker.isInWorld()) {
            return Optional.of(new Keeper.World());
        }
        return remembers(frame) || (!isOfJdk(type) && !isOfDetsim(type) && InputTracker.isShared(type.getName()))
                ? Optional.of(new Keeper.Jvm()) : Optional.empty();
    }

    /** Returns who may keep what the calling thread finds in a file or a directory. */
    Keeper keeperOfFile() {
        boolean isInWorld = InputTracker.isInWorld();
        return STACK.walk(frames -> frames.dropWhile(frame -> isOfDetsim(frame.getDeclaringClass()))
                .flatMap(frame -> keeperOfFile(frame, isInWorld).stream()).findFirst())
                .orElse(isInWorld ? new Keeper.World() : new Keeper.Jvm());
    }

    /** In a world, detsim's frames are those of the simulated disk. Outside, they read plans and write reports. */
    private Optional<Keeper> keeperOfFile(StackFrame frame, boolean isInWorld) {
        var type = frame.getDeclaringClass();
        if (type == FileVersions.class || type == JarEntries.class || isLoading(frame)) {
            return Optional.of(new Keeper.None());
        } else if (isOfDetsim(type)) {
            return isInWorld || isOfJdk(type) ? Optional.empty() : Optional.of(new Keeper.None());
        } else if (isOfJdk(type)) {
            return isInitializer(frame) ? Optional.of(new Keeper.Jvm()) : Optional.empty();
        }
        return Optional.of(isInWorld && !isInitializer(frame) && !InputTracker.isShared(type.getName())
                ? new Keeper.World() : new Keeper.Jvm());
    }

    /** Returns whether a frame loads or rewrites a class of the class path. The agent reports each use of such a class. */
    private static boolean isLoading(StackFrame frame) {
        String type = frame.getClassName();
        return type.startsWith("dev.detsim.agent.") || type.startsWith("sun.instrument.")
                || (type.equals("jdk.internal.loader.BuiltinClassLoader")
                        && frame.getMethodName().equals("loadClassOrNull"));
    }

    private boolean isOfProject(Class<?> type) {
        return !isOfJdk(type) && project.contains(type.getPackageName());
    }

    private boolean isOfDetsim(Class<?> type) {
        return !isOfProject(type)
                && (type.getName().startsWith("dev.detsim.") || type.getName().startsWith("java.lang.Detsim"));
    }

    private static boolean isInitializer(StackFrame frame) {
        return frame.getMethodName().equals("<clinit>");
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
        return (isOfJdk(type) && !isPassing(type)) || isInitializer(frame);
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
