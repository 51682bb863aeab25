package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.AccessLevel;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Predicate<String> ignored;
    private final Set<String> loadedBefore;
    private final Predicate<String> shared;
    private final Levels levels;
    private final StaticsCache cache;
    private final Next next;
    /** The classes of each loader; guarded by itself. */
    private final Map<ClassLoader, Loader> loaders = new WeakHashMap<>();

    /** The rewriting that follows, by the table. */
    public interface Next {
        /** The class file that comes of it, or null if nothing changes. */
        byte @Nullable [] rewrite(String name, byte[] classFile);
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
     * @param isOwn  whether it is one of the project itself, and of none of its libraries
     */
    public record Origin(@Nullable ClassLoader loader, boolean isOwn) {
    }

    /**
     * The classes of one loader, and the answers about them.
     *
     * @param made what its classes became. They are to become the same when they are rewritten again, though the cache may have a class of another
     *             loader by that name, and their files may be gone
     */
    private record Loader(ClassStore store, Facts.Answers answers, Map<String, StaticsCache.Entry> made) {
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
     */
    public StaticsTransformer(Predicate<String> untouched, Wishes wishes, StaticsCache cache, Next next) {
        this.ignored = name -> JdkPackages.contains(name) || untouched.test(name);
        this.loadedBefore = Set.copyOf(wishes.loadedBefore());
        this.shared = wishes.shared();
        this.levels = wishes.levels();
        this.cache = cache;
        this.next = next;
    }

    /**
     * What is wished of classes, by their internal names.
     *
     * @param loadedBefore those that were loaded as they are, and keep their static state for the whole JVM
     * @param shared       those that the product or the user lets keep it
     * @param levels       which accesses are scheduling points; none in classes that keep their static state, as the first world
     *                     finds there what no other does
     */
    public record Wishes(Set<String> loadedBefore, Predicate<String> shared, Levels levels) {
    }

    /** The rewritten class, or null if nothing changes. The class of its holders is defined on the way. */
    public byte @Nullable [] rewrite(Origin from, String name, boolean redefined, byte[] classFile) {
        ClassLoader loader = from.loader();
        if (loader == null || ignored.test(name) || Names.isHolder(name) || isDescription(name)) {
            return byTable(name, classFile);
        }
        Loader known = of(loader);
        if (redefined && loadedBefore.contains(name)) {
            Facts facts = known.facts();
            return finished(name, classFile,
                    StaticsRewriter.rewriteCode(facts, model(facts, name, classFile), classFile));
        }
        StaticsCache.Entry entry = entry(known, levels.of(name, from.isOwn()), name, classFile);
        if (entry.holder() != null && !redefined) {
            define(loader, Names.holder(name), entry.holder());
        }
        return entry.classFile();
    }

    /**
     * Classes that keep their static state, such as proxies of the JDK's annotations, which each JVM makes anew. Their names
     * in the cache are those of no others.
     */
    private byte @Nullable [] byTable(String name, byte[] classFile) {
        StaticsCache.Entry found = cache.find(KEPT + name, classFile, NO_OTHERS);
        if (found != null) {
            return found.classFile();
        }
        byte[] made = next.rewrite(name, classFile);
        if (made != null) {
            cache.put(KEPT + name, classFile, Set.of(), NO_OTHERS, new StaticsRewriter.Rewritten(made, null));
        }
        return made;
    }

    private StaticsCache.Entry entry(Loader known, AccessLevel level, String name, byte[] classFile) {
        String kept = level.nameInCache(name);
        StaticsCache.Entry before = known.made.get(kept);
        if (before != null && before.isOf(classFile)) {
            return before;
        }
        StaticsCache.Entry found = cache.find(kept, classFile, known.store::fingerprint);
        StaticsCache.Entry entry = found == null ? make(known, level, name, classFile) : found;
        known.made.put(kept, entry);
        return entry;
    }

    private StaticsCache.Entry make(Loader known, AccessLevel level, String name, byte[] classFile) {
        Facts facts = known.facts();
        StaticsRewriter.Rewritten own =
                StaticsRewriter.rewrite(facts, model(facts, name, classFile), classFile, level);
        byte[] result = finished(name, classFile, own.classFile());
        return cache.put(level.nameInCache(name), classFile, facts.classes().asked(), known.store::fingerprint,
                new StaticsRewriter.Rewritten(result, own.holder()));
    }

    private byte @Nullable [] finished(String name, byte[] classFile, byte @Nullable [] own) {
        byte[] more = next.rewrite(name, own == null ? classFile : own);
        return more == null ? own : more;
    }

    /** The same for a hidden class, which has no name that others could use: its own statics stay. */
    public byte @Nullable [] rewriteHidden(@Nullable ClassLoader loader, String name, byte[] classFile) {
        byte[] own = loader == null || ignored.test(name) ? null
                : StaticsRewriter.rewrite(of(loader).facts(), ModelReader.read(classFile, true), classFile,
                        AccessLevel.NONE)
                        .classFile();
        return finished(name, classFile, own);
    }

    /** Returns the class that the JDK has generated for a lambda or proxy of {@code host} with scheduling points, or null if it needs none. */
    public byte @Nullable [] rewriteLambda(Origin from, String host, byte[] classFile) {
        ClassLoader loader = Objects.requireNonNullElse(from.loader(), ClassLoader.getPlatformClassLoader());
        AccessLevel level = ignored.test(host) || loadedBefore.contains(host) ? AccessLevel.NONE
                : levels.of(host, from.isOwn());
        return level == AccessLevel.NONE ? null
                : LambdaPoints.insert(classFile, level, of(loader).facts().classes());
    }

    /**
     * The names, as in the source, of those classes whose static fields can change although all processes share them,
     * and which are on no list.
     */
    public List<String> changeable(Set<String> names, ClassLoader loader) {
        ClassStore store = new ClassStore(new LoaderSource(loader, ignored, name -> false, cache::classPath));
        Facts facts = new Facts(new Hierarchy(store, new TreeSet<>()), new Facts.Answers());
        return names.stream().filter(name -> !shared.test(name)).map(facts.classes()::get).filter(Objects::nonNull)
                .filter(model -> model.statics.keySet().stream().anyMatch(field -> !facts.isShared(model, field)))
                .map(model -> model.name.replace('/', '.')).toList();
    }

    private static boolean isDescription(String name) {
        return name.endsWith("module-info") || name.endsWith("package-info");
    }

    private Loader of(ClassLoader loader) {
        synchronized (loaders) {
            return loaders.computeIfAbsent(loader, l -> new Loader(new ClassStore(new LoaderSource(l, ignored,
                    this::isKept, cache::classPath)), new Facts.Answers(), new ConcurrentHashMap<>()));
        }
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
            SharedSecrets.getJavaLangAccess().defineClass(loader, name.replace('/', '.'), holder, null, null);
        } catch (LinkageError e) {
            if (!String.valueOf(e.getMessage()).contains("duplicate class definition")) {
                throw e;
            }
        }
    }
}
