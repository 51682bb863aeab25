package dev.detsim.core.run;

import dev.detsim.core.build.PerBuild;
import dev.detsim.core.secret.Secrets;
import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The life of the project's classes during one build, in a JVM that may serve further builds. No simulation may run when it opens or closes. */
public final class ProjectScope {
    private final Set<String> packages;
    private WeakReference<ClassLoader> closed = new WeakReference<>(null);

    private ProjectScope(Set<String> packages) {
        this.packages = packages;
    }

    /** Returns whether the classes of a package can be loaded anew. */
    public static boolean canReload(String packageName) {
        return agent().canReload(packageName);
    }

    /** Makes the classes of these packages load anew. None of them may have been loaded outside of a scope. */
    public static ProjectScope open(Set<String> packages) {
        Secrets.learnAll(System.getenv());
        agent().begin(packages);
        try {
            DetsimProject.begin(name -> packages.contains(name.substring(0, Math.max(0, name.lastIndexOf('.')))));
        } catch (Throwable e) {
            throw new IllegalStateException("this JDK cannot create a class loader for the project", e);
        }
        return new ProjectScope(packages);
    }

    /**
     * Passes on the paths of the files that code reads or looks for, lists, or opens for writing. The listeners run on the calling thread,
     * outside of any simulation. They do not hear of the lookups whose results end with a simulated process.
     */
    public static void watchFiles(Consumer<String> reads, Consumer<String> listings, Consumer<String> writes) {
        DetsimProject.watchFiles(reads, listings, writes);
    }

    /**
     * Passes on the path of a jar and the name of each entry that code looks for in it, also in a simulated process. The empty name stands for
     * all entries.
     */
    public static void watchJars(BiConsumer<String, String> reads) {
        DetsimProject.watchJars(reads);
    }

    /** Makes the system class loader read these jars anew. URLs then read all jars anew. */
    public static void reopenJars(Set<Path> jars) throws IOException {
        DetsimProject.reopenJars(jars.stream().map(Path::toString).collect(Collectors.toSet()));
    }

    /** Passes on the names of the system and security properties that a world reads for the whole JVM, in the same way. */
    public static void watchProperties(Consumer<String> reads) {
        DetsimProject.watchProperties(reads);
    }

    /** Sets the umask of this JVM's process. */
    public static void setUmask(int mask) {
        try {
            DetsimProject.setUmask(mask);
        } catch (Throwable e) {
            throw new IllegalStateException("this JDK cannot call umask", e);
        }
    }

    /** Notes that the running build has left something that a later one could see. */
    public static void retire(String reason) {
        DetsimProject.retire(reason);
    }

    private static DetsimProject.Agent agent() {
        return Objects.requireNonNull(DetsimProject.agent);
    }

    /** Returns what the running build has left so far that a later one could see. */
    public static Optional<String> obstacle() {
        return Optional.ofNullable(DetsimProject.obstacle())
                .or(() -> Optional.ofNullable(DetsimStartup.failure).map(_ -> "a class could not be rewritten"))
                .or(ProjectScope::nativeLibrary);
    }

    private static Optional<String> nativeLibrary() {
        String jdk = System.getProperty("java.home") + File.separator;
        return Stream.of(DetsimProject.nativeLibraries()).map(String::valueOf)
                .filter(file -> new File(file).isAbsolute() && !file.startsWith(jdk)).findAny()
                .map(_ -> "a native library was loaded");
    }

    /** Drops the classes and all state of the build. */
    public void close() {
        PerBuild.end();
        Secrets.forget();
        agent().end();
        closed = DetsimProject.end(packages);
    }

    /**
     * Returns whether nothing refers to the classes of a closed scope, or to their objects. That takes a full garbage collection, and finds
     * the leaks that no rule has foreseen.
     */
    public boolean isUnloaded() {
        System.gc();
        if (!closed.refersTo(null)) {
            JvmSetup.clearSoftReferences();
        }
        return closed.refersTo(null);
    }
}
