package dev.detsim.agent.statics;

import dev.detsim.agent.ClassFileReader;
import java.lang.ref.WeakReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The class files that a loader finds as resources. It does not keep the loader alive. */
final class LoaderSource implements ClassSource {
    /** The loader of a node's own class path. It supplies that path, and its parent has only the JDK. */
    private static final String OF_PROGRAM = "dev.detsim.core.node.ProgramLoader";
    private static final ClassLoader SYSTEM = ClassLoader.getSystemClassLoader();
    private final WeakReference<ClassLoader> loader;
    private final Predicate<String> ignored;
    private final Predicate<String> keptShared;
    private final Supplier<ClassPathFiles> classPath;
    /** The files of a node's own class path; null for other loaders. */
    private final @Nullable ClassPathFiles program;

    LoaderSource(ClassLoader loader, Predicate<String> ignored, Predicate<String> keptShared,
            Supplier<ClassPathFiles> classPath) {
        this.loader = new WeakReference<>(loader);
        this.ignored = ignored;
        this.keptShared = keptShared;
        this.classPath = classPath;
        program = loader instanceof Supplier<?> paths && loader.getClass().getName().equals(OF_PROGRAM)
                ? new ClassPathFiles((String) paths.get(), ClassPathFiles.Memory.NONE) : null;
    }

    @Override
    public byte @Nullable [] find(String className) {
        ClassLoader l = loader.get();
        if (l == null || ignored.test(className)) {
            return null;
        }
        if (l == SYSTEM) {
            return ClassFileReader.read(l, className);
        }
        // An application's own loader may fail for reasons of its own. It then has no class file to show.
        return DetsimLoaderCall.sharedAncestor(l) == l ? ClassFileReader.tryRead(l, className)
                : NodeClassFiles.tryRead(l, className);
    }

    /** The loader of the class path is asked for the many classes that are used, but not loaded: it need not read them. */
    @Override
    public long fingerprint(String className) {
        ClassPathFiles files = ignored.test(className) ? null : loader.get() == SYSTEM ? classPath.get() : program;
        long found = files == null ? ClassPathFiles.UNKNOWN : files.fingerprint(className);
        return found == ClassPathFiles.UNKNOWN ? ClassSource.super.fingerprint(className) : found;
    }

    @Override
    public boolean isKeptShared(String className) {
        return keptShared.test(className);
    }
}
