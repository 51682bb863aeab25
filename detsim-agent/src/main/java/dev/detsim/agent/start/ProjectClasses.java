package dev.detsim.agent.start;

import dev.detsim.agent.classfile.ApiCalls;
import dev.detsim.agent.classfile.ClassOutline;
import dev.detsim.agent.statics.Fingerprints;
import dev.detsim.agent.statics.StaticsTransformer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Forgets what the agent knows of the project's classes when a build ends, and resets what the build has left in libraries. It also notes the
 * classes of libraries that rule out a further build.
 */
final class ProjectClasses implements DetsimProject.Agent {
    private final StaticsTransformer statics;
    private final Predicate<String> isSharedOnRequest;
    private final Runnable stopWatching;
    private volatile Set<String> packages = Set.of();
    /** The binary names of the project's classes that the running build has loaded. */
    private final Set<String> loaded = ConcurrentHashMap.newKeySet();
    /** Those of the class path, in the order of their numbers in {@link DetsimInputs}. */
    private final List<String> numbered = Collections.synchronizedList(new ArrayList<>());
    private final Map<String, Tracked> tracked = new ConcurrentHashMap<>();
    private volatile boolean hasMissedCode;
    /** Both are null in a JVM that serves only one build. */
    private volatile @Nullable SharedStatics shared;
    private volatile @Nullable LibraryNotes notes;

    /** The number of a class, and the checksum of its rewritten form. */
    private record Tracked(int index, long version) {
    }

    /** Creates the record of a JVM; {@code isSharedOnRequest} tests an internal name against {@code detsim.share}. */
    ProjectClasses(StaticsTransformer statics, Predicate<String> isSharedOnRequest, Runnable stopWatching) {
        this.statics = statics;
        this.isSharedOnRequest = isSharedOnRequest;
        this.stopWatching = stopWatching;
    }

    /** Some of detsim's modules are rewritten like an application, and look like the project's own in a build that has detsim as a module. */
    @Override
    public boolean canReload(String packageName) {
        return !Exclusions.contains(packageName.replace('.', '/') + "/Any")
                && !packageName.matches("dev\\.detsim\\.(check|kafka|testcontainers)(\\..*)?")
                && DetsimClasses.early.stream().noneMatch(name -> packageOf(name).equals(packageName))
                && (packages.isEmpty() || !statics.hasDependedOn(name -> packageOf(name).equals(packageName)));
    }

    @Override
    public void begin(Set<String> own) {
        packages = Set.copyOf(own);
        statics.beginBuild();
        if (shared == null) {
            OtherAgents.daemonHasStarted();
            notes = new LibraryNotes(DetsimClasses.gaps);
            shared = new SharedStatics(this::isSharedLibrary);
        }
    }

    private boolean isSharedLibrary(String name) {
        return !isOfDetsim(name) && statics.isKept(name) && !DetsimClasses.early.contains(name) && !isOfProject(name);
    }

    private static boolean isOfDetsim(String name) {
        return name.startsWith("dev/detsim/") || name.startsWith("java/");
    }

    /** Returns null if the class is not shared, or if this JVM serves no further build. */
    private @Nullable SharedStatics sharedWith(String name) {
        SharedStatics all = shared;
        return all != null && !isOfDetsim(name) && DetsimProject.obstacle() == null && all.has(name) ? all : null;
    }

    @Override
    public void initializing(String name) {
        SharedStatics all = sharedWith(name.replace('.', '/'));
        if (all != null) {
            all.initializing();
        }
    }

    @Override
    public void initialized(Class<?> type) {
        SharedStatics all = sharedWith(type.getName().replace('.', '/'));
        if (all != null) {
            all.initialized(type);
        }
    }

    @Override
    public void uses(int index) {
        Objects.requireNonNull(notes).repeat(index);
    }

    /** Takes a class that the agent does not rewrite, such as one of Byte Buddy. Returns what a daemon needs instead, or null. */
    @SuppressWarnings("ReferenceEquality")
    byte @Nullable [] ofExcluded(@Nullable ClassLoader loader, String name, byte[] classFile) {
        SharedStatics all = sharedWith(name);
        if (all == null || loader != ClassLoader.getSystemClassLoader()) {
            return null;
        }
        all.loading(name);
        return ClassOutline.of(classFile).method("<clinit>", "()V").isEmpty() ? null
                : DaemonCalls.aroundInitializer(name, classFile);
    }

    /** Takes a class outside the JDK and its rewritten form, or null if it has none. Returns the form that a daemon needs. */
    byte @Nullable [] ofRewritten(@Nullable ClassLoader loader, String name, byte[] classFile,
            byte @Nullable [] rewritten) {
        LibraryNotes all = notes;
        if (all == null || isOfProject(name) || DetsimProject.isOfProcess(loader)) {
            return rewritten;
        }
        byte[] watched = all.watched(name, rewritten == null ? classFile : rewritten);
        return watched == null ? rewritten : watched;
    }

    /** Takes the same, and adds the calls that report the use of a class of the project. */
    @SuppressWarnings("ReferenceEquality")
    byte @Nullable [] tracked(@Nullable ClassLoader loader, String name, byte[] classFile,
            byte @Nullable [] rewritten) {
        if (loader != ClassLoader.getSystemClassLoader() || !isOfProject(name)) {
            return rewritten;
        }
        byte[] code = rewritten == null ? classFile : rewritten;
        int index = number(name.replace('/', '.'), Fingerprints.of(code));
        return DaemonCalls.trackingInputs(index, code, () -> hasMissedCode = true);
    }

    private synchronized int number(String name, long version) {
        if (tracked.putIfAbsent(name, new Tracked(numbered.size(), version)) == null) {
            numbered.add(name);
        }
        return Objects.requireNonNull(tracked.get(name)).index;
    }

    @Override
    public String nameOf(int index) {
        return numbered.get(index);
    }

    @Override
    public String versionOf(String name) {
        Tracked own = tracked.get(name);
        return own == null ? "" : Long.toString(own.version);
    }

    @Override
    public boolean hasMissedCode() {
        return hasMissedCode;
    }

    /** Takes the internal name of each class outside the JDK, and its calls of detsim's API. */
    void loading(String name, ApiCalls calls) {
        if (packages.isEmpty()) {
            return;
        }
        SharedStatics all = sharedWith(name);
        if (all != null) {
            all.loading(name);
        }
        if (isOfProject(name)) {
            loaded.add(name.replace('/', '.'));
        } else if (isSharedOnRequest.test(name)) {
            DetsimProject.retire("detsim.share named the library class ".concat(name.replace('/', '.')));
        } else if (!calls.buggify().isEmpty() || !calls.assertions().isEmpty()) {
            DetsimProject.retire("a library class called detsim's API: ".concat(name.replace('/', '.')));
        }
    }

    private boolean isOfProject(String name) {
        return packages.contains(packageOf(name));
    }

    private static String packageOf(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/'))).replace('/', '.');
    }

    @Override
    public void end() {
        stopWatching.run();
        Objects.requireNonNull(shared).reset();
        if (!statics.forget(this::isOfProject)) {
            DetsimProject.retire("a library referred to a class of the project");
        }
        if (OtherAgents.areAttached()) {
            DetsimProject.retire("another Java agent was attached");
        }
        DetsimClasses.buggifyPlaces.clear();
        DetsimClasses.assertions.clear();
        DetsimProject.awaitUses(Objects.requireNonNull(notes).endBuild());
        DetsimClasses.siteNames.removeIf(this::startsWithLoadedClass);
        loaded.clear();
        numbered.clear();
        tracked.clear();
        hasMissedCode = false;
    }

    private boolean startsWithLoadedClass(String text) {
        for (int end = 0; end < text.length(); end++) {
            char next = text.charAt(end);
            if ((next == '.' || next == '$' || !Character.isJavaIdentifierPart(next))
                    && loaded.contains(text.substring(0, end))) {
                return true;
            } else if (next != '.' && !Character.isJavaIdentifierPart(next)) {
                return false;
            }
        }
        return loaded.contains(text);
    }
}
