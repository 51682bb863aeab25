package dev.detsim.agent.start;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.agent.OwnClasses;
import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.classfile.ClassOutline;
import dev.detsim.agent.classfile.Relevance;
import dev.detsim.agent.rewrite.AccessTraceHooks;
import dev.detsim.agent.rewrite.Gap;
import dev.detsim.agent.rewrite.WriteHooks;
import dev.detsim.agent.statics.JdkPackages;
import dev.detsim.agent.statics.StaticsTransformer.Origin;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The fields whose writes are told of, in all classes outside the JDK. The hooks come last and are in no cache; classes that were loaded before
 * somebody asked are rewritten once more.
 */
final class WatchedFields {
    private final Instrumentation instrumentation;
    private final Retransformation retransformation;
    private final JdkSuperclasses jdkSuperclasses = new JdkSuperclasses();
    private volatile Wanted wanted = new Wanted(Set.of(), Set.of(), false);
    /** The library classes that report all accesses, as the project's own classes do; null until a run asks for accesses. */
    private volatile @Nullable Set<String> traced;
    private final Set<String> hookedInLibraries = ConcurrentHashMap.newKeySet();

    /**
     * All that were ever watched in this JVM.
     *
     * @param fields      each as {@code com.example.Lease.owner}
     * @param names       their names alone
     * @param holdObjects whether some of them hold collections or atomic objects of the JDK
     */
    private record Wanted(Set<String> fields, Set<String> names, boolean holdObjects) {
        /** Whether a class has code that may have to tell. */
        boolean concern(byte[] classFile, boolean isOwn) {
            return holdObjects && isOwn || Relevance.mentions(classFile, names);
        }
    }

    WatchedFields(Instrumentation instrumentation, Retransformation retransformation) {
        this.instrumentation = instrumentation;
        this.retransformation = retransformation;
    }

    synchronized void watch(List<String> more) {
        if (!wanted.fields.containsAll(more)) {
            Set<String> all = new TreeSet<>(wanted.fields);
            all.addAll(more);
            wanted = new Wanted(all,
                    new TreeSet<>(all.stream().map(field -> field.substring(field.lastIndexOf('.') + 1)).toList()),
                    wanted.holdObjects || more.stream().anyMatch(WatchedFields::holdsObject));
            addHooks(loaded(this::isConcerned));
        }
    }

    /** Makes the project's own classes, and the named library classes, report all their accesses from now on. */
    synchronized void trace(List<String> libraryClasses) {
        Set<String> before = traced;
        Set<String> all = new TreeSet<>(libraryClasses);
        all.addAll(before == null ? Set.of() : before);
        traced = all;
        addHooks(loaded(type -> OwnClasses.contain(type.getProtectionDomain()) ? before == null
                : all.contains(type.getName()) && (before == null || !before.contains(type.getName()))));
    }

    /** Undoes {@link #trace}, whose hooks slow down every access. */
    synchronized void stopTracing() {
        Set<String> libraryClasses = traced;
        if (libraryClasses != null) {
            traced = null;
            addHooks(loaded(type -> OwnClasses.contain(type.getProtectionDomain())
                    || libraryClasses.contains(type.getName())));
        }
    }

    /** Stops watching and tracing, and removes the hooks from the classes of libraries. Those of the project are about to be unloaded. */
    synchronized void reset() {
        wanted = new Wanted(Set.of(), Set.of(), false);
        traced = null;
        if (!hookedInLibraries.isEmpty()) {
            addHooks(loaded(type -> hookedInLibraries.contains(type.getName())));
            hookedInLibraries.clear();
        }
    }

    private static boolean holdsObject(String field) {
        int dot = field.lastIndexOf('.');
        return outline(ClassPath.loader(), field.substring(0, dot).replace('.', '/')).stream()
                .flatMap(type -> type.fields().stream()).filter(one -> one.name().equals(field.substring(dot + 1)))
                .anyMatch(one -> one.descriptor().startsWith("Ljava/util/"));
    }

    private List<Class<?>> loaded(Predicate<Class<?>> which) {
        List<Class<?>> classes = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            if (!loaded.isArray() && !loaded.isHidden() && !CachedModules.isOfJdk(loaded.getModule())
                    && !isOfEarlierRun(loaded) && instrumentation.isModifiableClass(loaded)
                    && !Exclusions.contains(loaded.getName().replace('.', '/')) && which.test(loaded)) {
                classes.add(loaded);
            }
        }
        return classes;
    }

    /** Returns whether a simulated process created the class's loader. The next run defines such a class again, and there can be thousands. */
    private static boolean isOfEarlierRun(Class<?> loaded) {
        ClassLoader loader = loaded.getClassLoader();
        return loader != null && DetsimLoaderCall.sharedAncestor(loader) != loader;
    }

    /** These hooks change no result, so a class that cannot get them is only reported. */
    private void addHooks(List<Class<?>> classes) {
        retransformation.tryRetransform(classes).keySet()
                .forEach(type -> DetsimClasses.gaps.add(Gap.UNTRACED.in(type.getName())));
    }

    /** A class whose class file cannot be had is looked at by the transformer. */
    private boolean isConcerned(Class<?> loaded) {
        byte[] classFile = ClassFileReader.tryRead(loaded.getClassLoader(), loaded.getName());
        return classFile == null || wanted.concern(classFile, OwnClasses.contain(loaded.getProtectionDomain()));
    }

    private static Optional<ClassOutline> outline(@Nullable ClassLoader loader, String name) {
        return Optional.ofNullable(ClassFileReader.tryRead(loader, name)).map(ClassOutline::of);
    }

    /** The class with its hooks, if it has to have any; else what became of it without them, which is null if nothing did. */
    byte @Nullable [] told(Origin from, byte[] original, byte @Nullable [] rewritten) {
        byte[] told = withHooks(from, original, rewritten);
        if (told != rewritten && !from.isOwn()) {
            hookedInLibraries.add(ClassOutline.of(original).name().replace('/', '.'));
        }
        return told;
    }

    private byte @Nullable [] withHooks(Origin from, byte[] original, byte @Nullable [] rewritten) {
        byte[] watching = watching(from, original, rewritten);
        Set<String> libraryClasses = traced;
        if (libraryClasses == null
                || !from.isOwn() && !libraryClasses.contains(ClassOutline.of(original).name().replace('/', '.'))) {
            return watching;
        }
        return AccessTraceHooks.insert(watching == null ? original : watching,
                jdkSuperclasses.in(from.loader()), DetsimClasses.gaps::add);
    }

    private byte @Nullable [] watching(Origin from, byte[] original, byte @Nullable [] rewritten) {
        Wanted now = wanted;
        if (now.fields.isEmpty() || !now.concern(original, from.isOwn())) {
            return rewritten;
        }
        byte[] told = WriteHooks.insert(rewritten == null ? original : rewritten, new WriteHooks.Fields() {
            @Override
            public boolean holdObjects() {
                return now.holdObjects && from.isOwn();
            }

            @Override
            public @Nullable String watched(String owner, String name) {
                return now.names.contains(name) ? declared(now.fields, from.loader(), owner, name) : null;
            }
        }, DetsimClasses.gaps::add);
        return told == null ? rewritten : told;
    }

    /** The field of these that is meant by a name in a class: its own, or one that it inherits. */
    private static @Nullable String declared(Set<String> fields, @Nullable ClassLoader loader, String owner,
            String name) {
        String type = owner.endsWith(DetsimClasses.HOLDER)
                ? owner.substring(0, owner.length() - DetsimClasses.HOLDER.length()) : owner;
        while (!fields.contains(type.replace('/', '.') + '.' + name)) {
            Optional<ClassOutline> outline = outline(loader, type);
            String parent = outline.map(ClassOutline::superName).orElse(null);
            if (parent == null || JdkPackages.contains(parent)
                    || outline.get().fields().stream().anyMatch(field -> field.name().equals(name))) {
                return null;
            }
            type = parent;
        }
        return type.replace('/', '.') + '.' + name;
    }
}
