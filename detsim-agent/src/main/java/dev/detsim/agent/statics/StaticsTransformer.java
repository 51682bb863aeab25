package dev.detsim.agent.statics;

import dev.detsim.agent.classfile.Relevance;
import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.Fallbacks;
import dev.detsim.agent.rewrite.Gap;
import dev.detsim.agent.rewrite.ObserverHooks.Part;
import dev.detsim.agent.statics.StaticsRewriter.Rewritten;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import jdk.internal.access.SharedSecrets;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the classes of an application as they are loaded, so that their static fields belong to the running process.
 */
public final class StaticsTransformer {
    private static final String KEPT = "/";
    private static final ToLongFunction<String> NO_OTHERS = name -> 0;
    private static final Rewritten UNCHANGED = new Rewritten(null, null, List.of(), "");
    private final Predicate<String> ignored;
    private final Set<String> loadedBefore;
    private final Set<String> earlyMonitors;
    private final Consumer<String> gaps;
    private final Set<String> siteNames = ConcurrentHashMap.newKeySet();
    private final Predicate<String> shared;
    private final Levels levels;
    private final StaticsCache cache;
    private final Next next;
    /** The classes of each loader; guarded by itself. */
    private final Map<ClassLoader, Loader> loaders = new WeakHashMap<>();

    /** The rewriting that follows, by the table. */
    public interface Next {
        /** The class file that comes of it, or null if nothing changes. */
        byte @Nullable [] rewrite(String name, byte[] classFile, Fallbacks fallbacks);
    }

    /** Which accesses in the code of a class are scheduling points. */
    public interface Levels {
        /** Those of a class, by its internal name; {@code isOwn} if it is one of the project itself. */
        AccessLevel of(String name, boolean isOwn);
    }

    /**
     * Where a class comes from.
     *
     * @param loader the loader, or null for that of the JVM
     * @param part   what it is to the project
     * @param isUnderTest false for a class of a server that the test only uses, which gets no scheduling points
     * @param jar    the path of its jar; empty if it has none
     */
    public record Origin(@Nullable ClassLoader loader, Part part, boolean isUnderTest, String jar) {
        /** Returns whether it is one of the project itself, and of none of its libraries. */
        public boolean isOwn() {
            return part != Part.LIBRARY;
        }
    }

    /**
     * The classes of one loader, and the answers about them.
     *
     * @param made what its classes became. They are to become the same when they are rewritten again, though the cache may have a class of another
     *             loader by that name, and their files may be gone
     * @param unshared the same classes, as if none kept its static state
     */
    private record Loader(ClassStore store, Facts.Answers answers, Map<String, StaticsCache.Entry> made,
            ClassStore unshared) {
        Facts asIfLate() {
            return new Facts(new Hierarchy(unshared, new TreeSet<>()), new Facts.Answers());
        }

        Facts facts() {
            return new Facts(new Hierarchy(store, new TreeSet<>()), answers);
        }
    }

    /**
     * A rewriter.
     *
     * @param untouched classes that are never rewritten
     * @param wishes    what is wished of classes by their names
     * @param cache     what was made earlier
     * @param next      what else is done to a class afterwards
     * @param gaps      receives a note on everything that the rewriting of a class leaves out, also if the class comes from the cache
     */
    public StaticsTransformer(Predicate<String> untouched, Wishes wishes, StaticsCache cache, Next next,
            Consumer<String> gaps) {
        this.ignored = name -> JdkPackages.contains(name) || untouched.test(name);
        this.loadedBefore = Set.copyOf(wishes.loadedBefore());
        this.earlyMonitors = Set.copyOf(wishes.earlyMonitors());
        this.gaps = gaps;
        this.shared = wishes.shared();
        this.levels = wishes.levels();
        this.cache = cache;
        this.next = next;
    }

    /**
     * What is wished of classes, by their internal names.
     *
     * @param loadedBefore those that were loaded as they are, and keep their static state for the whole JVM
     * @param earlyMonitors the names of the synchronized methods of those of them that are the project's own
     * @param shared       those that the product or the user lets keep it
     * @param levels       which accesses are scheduling points; none in classes that keep their static state, as the first world
     *                     finds there what no other does
     */
    public record Wishes(Set<String> loadedBefore, Set<String> earlyMonitors, Predicate<String> shared, Levels levels) {
    }

    /** The rewritten class, or null if nothing changes. The class of its holders is defined on the way. */
    public byte @Nullable [] rewrite(Origin from, String name, boolean redefined, byte[] classFile) {
        ClassLoader loader = from.loader();
        if (loader == null || ignored.test(name) || Names.isHolder(name) || isDescription(name)) {
            return byTable(name, classFile);
        }
        Loader known = of(loader);
        AccessLevel level = levelOf(from, name);
        if (redefined && loadedBefore.contains(name)) {
            return rewriteEarly(from, known, level, name, classFile);
        }
        StaticsCache.Entry entry = entry(from, known, level, name, classFile);
        if (entry.holder() != null && !redefined) {
            define(loader, Names.holder(name), entry.holder());
        }
        entry.gaps().forEach(gaps);
        siteNames.add(entry.siteNames());
        return entry.classFile();
    }

    private AccessLevel levelOf(Origin from, String name) {
        return from.isUnderTest() ? levels.of(name, from.isOwn()) : AccessLevel.NONE;
    }

    /**
     * A class that was loaded before the agent keeps its static state. Libraries fill caches there, so that points in their code would make
     * the first run of a seed differ from later ones. The project's own classes get points in any case: their races are what is looked for.
     */
    private boolean isTooEarly(Origin from, Loader known, AccessLevel level, String name) {
        return loadedBefore.contains(name) && level != AccessLevel.NONE && level != AccessLevel.KEPT && !from.isOwn()
                && isChangeable(known.asIfLate(), name);
    }

    private byte @Nullable [] rewriteEarly(Origin from, Loader known, AccessLevel level, String name,
            byte[] classFile) {
        boolean isLeftOut = isTooEarly(from, known, level, name);
        if (isLeftOut) {
            gaps.accept(Gap.EARLY.in(name));
        }
        Facts facts = known.facts();
        // A generated class gets no points if it is loaded later either. The calls of an annotation's proxy depend on JUnit's caches.
        boolean isGenerated = facts.classes().get(name) == null;
        return reported(finished(isLeftOut || isGenerated ? AccessLevel.NONE : level, from.part(), name, classFile,
                request -> StaticsRewriter.rewriteCode(facts, model(facts, name, classFile), classFile, request)));
    }

    private byte @Nullable [] reported(Rewritten made) {
        made.gaps().forEach(gaps);
        siteNames.add(made.siteNames());
        return made.classFile();
    }

    /**
     * Classes that keep their static state, such as proxies of the JDK's annotations, which each JVM makes anew. Their names
     * in the cache are those of no others.
     */
    private byte @Nullable [] byTable(String name, byte[] classFile) {
        StaticsCache.Entry found = cache.find(KEPT + name, classFile, NO_OTHERS);
        if (found != null) {
            found.gaps().forEach(gaps);
            return found.classFile();
        }
        Rewritten made = finished(AccessLevel.NONE, Part.LIBRARY, name, classFile, request -> UNCHANGED);
        if (made.classFile() != null) {
            cache.put(KEPT + name, classFile, Set.of(), NO_OTHERS, made);
        }
        return reported(made);
    }

    private StaticsCache.Entry entry(Origin from, Loader known, AccessLevel level, String name, byte[] classFile) {
        // Each edit changes an own jar, but few of its classes.
        StaticsCache cache = this.cache.of(from.isOwn() ? "" : from.jar());
        boolean mayCallEarly = !earlyMonitors.isEmpty() && Relevance.mentions(classFile, earlyMonitors);
        String kept =
                level.nameInCache(name) + from.part().mark() + (mayCallEarly ? "@" + earlyMonitors.hashCode() : "");
        StaticsCache.Entry before = known.made.get(kept);
        if (before != null && before.isOf(classFile)) {
            return before;
        }
        StaticsCache.Entry entry = cache.find(kept, classFile, known.store::fingerprint);
        if (entry == null) {
            Facts facts = known.facts();
            Rewritten made = finished(level, from.part(), name, classFile,
                    request -> StaticsRewriter.rewrite(facts, model(facts, name, classFile), classFile, request));
            entry = cache.put(kept, classFile, facts.classes().asked(), known.store::fingerprint, made);
        }
        known.made.put(kept, entry);
        return entry;
    }

    /** Applies a rewriting and then the table. Both are repeated with fallbacks until the class fits into a class file. */
    private Rewritten finished(AccessLevel level, Part part, String name, byte[] classFile,
            Function<ClassPoints.Request, Rewritten> first) {
        Fallbacks fallbacks = new Fallbacks(name);
        return fallbacks.retry(() -> {
            Rewritten own = first.apply(new ClassPoints.Request(level, part, earlyMonitors, fallbacks));
            byte[] more = next.rewrite(name, own.classFile() == null ? classFile : own.classFile(), fallbacks);
            List<String> notes = new ArrayList<>(own.gaps());
            notes.addAll(fallbacks.gaps());
            return new Rewritten(more == null ? own.classFile() : more, own.holder(), List.copyOf(notes),
                    own.siteNames());
        });
    }

    /** The same for a hidden class, which has no name that others could use: its own statics stay. */
    public byte @Nullable [] rewriteHidden(@Nullable ClassLoader loader, String name, byte[] classFile) {
        return reported(finished(AccessLevel.NONE, Part.LIBRARY, name, classFile,
                request -> loader == null || ignored.test(name)
                        ? UNCHANGED
                        : StaticsRewriter.rewrite(of(loader).facts(), ModelReader.read(classFile, true), classFile,
                                request)));
    }

    /** Returns the class that the JDK has generated for a lambda or proxy of {@code host} with scheduling points, or null if it needs none. */
    public byte @Nullable [] rewriteLambda(Origin from, String host, byte[] classFile) {
        ClassLoader loader = Objects.requireNonNullElse(from.loader(), ClassLoader.getPlatformClassLoader());
        AccessLevel level = ignored.test(host) ? AccessLevel.NONE : levelOf(from, host);
        return level == AccessLevel.NONE || isTooEarly(from, of(loader), level, host) ? null
                : LambdaPoints.insert(classFile, level, of(loader).facts().classes(), siteNames::add);
    }

    /** Returns a live view of the names of the scheduling points, with one {@code ClassSites.table} for each loaded class. */
    public Set<String> siteNames() {
        return siteNames;
    }

    /**
     * The names, as in the source, of those classes whose static fields can change although all processes share them,
     * and which are on no list.
     */
    public List<String> changeable(Set<String> names, ClassLoader loader) {
        Facts facts = of(loader).asIfLate();
        return names.stream().filter(name -> !shared.test(name) && isChangeable(facts, name))
                .map(name -> name.replace('/', '.')).toList();
    }

    private static boolean isChangeable(Facts facts, String name) {
        ClassModel model = facts.classes().get(name);
        return model != null && model.statics.keySet().stream().anyMatch(field -> !facts.isShared(model, field));
    }

    private static boolean isDescription(String name) {
        return name.endsWith("module-info") || name.endsWith("package-info");
    }

    private Loader of(ClassLoader loader) {
        synchronized (loaders) {
            return loaders.computeIfAbsent(loader, l -> new Loader(new ClassStore(new LoaderSource(l, ignored,
                    this::isKept, cache::classPath)), new Facts.Answers(), new ConcurrentHashMap<>(),
                    new ClassStore(new LoaderSource(l, ignored, name -> false, cache::classPath))));
        }
    }

    /**
     * Forgets the classes of the class path whose internal names match, so that they can be loaded from other files. Returns false if the
     * rewriting of another class has depended on one of them.
     */
    public boolean forget(Predicate<String> isOfProject) {
        ClassLoader system = ClassLoader.getSystemClassLoader();
        synchronized (loaders) {
            Loader before = loaders.remove(system);
            var kept = of(system).made;
            if (before != null) {
                before.made.forEach((key, entry) -> {
                    if (!isOfProject.test(key)) {
                        kept.put(key, entry);
                    }
                });
            }
            return !hasDependedOn(isOfProject);
        }
    }

    /** Starts a build of a daemon, before which the project's own jars may have changed. */
    public void beginBuild() {
        cache.refreshClassPath();
    }

    /** Returns whether the rewriting of a class of the class path has looked for a class whose internal name matches. */
    public boolean hasDependedOn(Predicate<String> names) {
        return of(ClassLoader.getSystemClassLoader()).made.values().stream()
                .flatMap(entry -> entry.depends().keySet().stream()).anyMatch(names);
    }

    /** Whether a class keeps its static state for the whole JVM: it was loaded before, or is listed. */
    public boolean isKept(String name) {
        return loadedBefore.contains(name) || shared.test(name);
    }

    /** Whether a class has been rewritten so that it fits to what classes were whose internal names begin so. */
    public boolean dependsOnAnyIn(String start) {
        synchronized (loaders) {
            return loaders.values().stream().anyMatch(loader -> loader.store.hasAnyIn(start));
        }
    }

    /** A class that was made at run time has no class file where others could look: its statics stay. */
    private static ClassModel model(Facts facts, String name, byte[] classFile) {
        ClassModel model = facts.classes().get(name);
        return model != null ? model : ModelReader.read(classFile, true);
    }

    /**
     * Two threads may load a class at once: the holder that comes second is the same. It has no source location, so that
     * agents which measure what comes from files leave it alone.
     */
    private static void define(ClassLoader loader, String name, byte[] holder) {
        try {
            SharedSecrets.getJavaLangAccess().defineClass(DetsimProject.definer(loader, name), name.replace('/', '.'),
                    holder, null, null);
        } catch (LinkageError e) {
            if (!String.valueOf(e.getMessage()).contains("duplicate class definition")) {
                throw e;
            }
        }
    }
}
