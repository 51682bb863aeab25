package dev.detsim.agent.start;

import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.cache.JdkClass;
import dev.detsim.agent.classfile.ApiCalls;
import dev.detsim.agent.classfile.ClassOutline;
import dev.detsim.agent.classfile.Relevance;
import dev.detsim.agent.rewrite.ClassRewriter;
import dev.detsim.agent.rewrite.ClassRewriter.Rewritten;
import dev.detsim.agent.rewrite.Fallbacks;
import dev.detsim.agent.rewrite.InheritedMethods;
import dev.detsim.agent.rewrite.JdkRaceHooks;
import dev.detsim.agent.rewrite.JnaBodies;
import dev.detsim.agent.rewrite.LogCalls;
import dev.detsim.agent.rewrite.NativeBodies;
import dev.detsim.agent.rewrite.NativeGuards;
import dev.detsim.agent.statics.StaticsTransformer;
import dev.detsim.agent.statics.StaticsTransformer.Origin;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Gives the JVM the rewritten form of each class that it loads or redefines. */
final class Rewriting implements ClassFileTransformer {
    private final JdkRewriter jdk;
    /** The binary names of the classes that are known not to have been missed. All loaded classes are checked after many runs. */
    private final Set<String> checked = ConcurrentHashMap.newKeySet();
    private final Relevance relevance;
    private final ClassRewriter rewriter;
    /** For loggers that are a process's own: to them, the rows for shared ones do not apply. */
    private final ClassRewriter ownLoggers;
    private final InheritedMethods inherited;
    private final Log log;
    private volatile @Nullable StaticsTransformer statics;
    private volatile @Nullable WatchedFields watched;
    private volatile @Nullable ProjectClasses project;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    /** Classes that got methods when they were loaded, and must have them whenever they are redefined; no others may. */
    private final Set<String> grown = ConcurrentHashMap.newKeySet();
    /** The definitions of application classes that have passed this transformer, but not yet the {@link SecondAgent}. */
    private final Set<String> passed = ConcurrentHashMap.newKeySet();

    Rewriting(JdkRewriter jdk, Relevance relevance, ClassRewriter rewriter, ClassRewriter ownLoggers,
            InheritedMethods inherited, Log log) {
        this.jdk = jdk;
        this.relevance = relevance;
        this.rewriter = rewriter;
        this.ownLoggers = ownLoggers;
        this.inherited = inherited;
        this.log = log;
    }

    /** From now on the static state of the application's classes belongs to the running process. */
    void separate(StaticsTransformer rewriter, Predicate<String> isSharedOnRequest) {
        statics = rewriter;
        project = new ProjectClasses(rewriter, isSharedOnRequest, () -> Objects.requireNonNull(watched).reset());
        DetsimProject.agent = project;
    }

    /** From now on the application's classes tell of writes to these fields. */
    void tell(WatchedFields fields) {
        watched = fields;
    }

    @Override
    public byte @Nullable [] transform(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile) {
        byte[] rewritten = rewrite(module, loader, name, redefined, domain, classFile);
        if (redefined == null && isOfApplication(module, loader, name)) {
            passed.add(definitionOf(name));
            if (domain != null) { // Unlike a proxy, the class was probably read from a file, so this thread may do I/O.
                storeJdkClasses();
            }
        }
        return rewritten;
    }

    /** Keeps the JDK classes that have been rewritten so far for the next JVM. */
    void storeJdkClasses() {
        jdk.store();
    }

    private static boolean isOfApplication(@Nullable Module module, @Nullable ClassLoader loader,
            @Nullable String name) {
        return module != null && !DetsimOrigin.isJdk(loader) && !CachedModules.contains(module)
                && (name == null || !Exclusions.contains(name) && !name.endsWith(DetsimClasses.HOLDER));
    }

    private static String definitionOf(@Nullable String name) {
        return Long.toString(DetsimLockHooks.uniqueId(Thread.currentThread())).concat(String.valueOf(name));
    }

    /** Rewrites a class that is being loaded if the JVM has hidden it from this transformer, and else returns null. */
    byte @Nullable [] rewriteIfMissed(Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable ProtectionDomain domain, byte[] classFile) {
        boolean isMissed = isOfApplication(module, loader, name) ? !passed.remove(definitionOf(name))
                : name != null && hasMissed(module, name, classFile);
        return isMissed ? rewrite(module, loader, name, null, domain, classFile) : null;
    }

    private byte @Nullable [] rewrite(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile) {
        if (name == null) { // A class loader need not name the class that it defines.
            try {
                return rewrite(module, loader, ClassOutline.of(classFile).name(), redefined, domain, classFile);
            } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
                return null; // The JVM rejects the class file too.
            } catch (StackOverflowError e) {
                DetsimStartup.failure = Failure.OVERFLOW;
                return null;
            } catch (Throwable e) {
                Failure.record("a class without a name", e);
                return null;
            }
        }
        if (Exclusions.contains(name)) {
            ProjectClasses classes = project;
            return classes == null ? null : classes.ofExcluded(loader, name, classFile);
        }
        if (module == null || ClassPath.isForeign(module)) {
            return null;
        }
        try {
            return CachedModules.contains(module) ? ofJdk(name, redefined != null, classFile)
                    : withJnaBodies(redefined,
                            ofApplication(module, Origins.of(DetsimProjectHooks.visible(loader), domain, name), name,
                                    redefined != null, classFile),
                            classFile);
        } catch (StackOverflowError e) {
            // Any call could overflow again, and the JVM would swallow that too.
            DetsimStartup.failure = Failure.OVERFLOW;
            Failure.record(name, e);
            return null;
        } catch (Throwable e) {
            Failure.record(name, e);
            return null;
        }
    }

    /** Whether the class should have been rewritten, but was loaded by a thread that was in here. */
    boolean hasMissed(Class<?> loaded) {
        if (!loaded.getModule().isNamed() || loaded.isHidden() || checked.contains(loaded.getName())) {
            return false;
        }
        boolean isMissed = jdk.changes(loaded) && !seen.contains(loaded.getName().replace('.', '/'));
        if (!isMissed && loaded.getModule().getLayer() == ModuleLayer.boot()) {
            checked.add(loaded.getName());
        }
        return isMissed;
    }

    /** Returns whether this is the internal name of a JDK class that may still have to be rewritten. */
    boolean isPending(String name) {
        return jdk.mayChange(name) && !seen.contains(name);
    }

    /** Whether a class that is being loaded has not been rewritten yet. Two threads may load it at once, one of them in here. */
    private boolean hasMissed(Module module, String name, byte[] classFile) {
        return CachedModules.contains(module) && jdk.mayChange(name)
                && (!seen.contains(name) || jdk.find(name).isOriginal(classFile));
    }

    /** Hidden classes, which no transformer is shown, are brought here by a hook. */
    byte @Nullable [] hidden(@Nullable ClassLoader loader, String name, byte[] classFile) {
        if (Exclusions.contains(name) || loader != null && ClassPath.isForeign(loader.getUnnamedModule())) {
            return null;
        }
        try {
            StaticsTransformer own = statics;
            byte[] changed = own == null ? byTableAlone(name, classFile, relevance.concerns(name, classFile))
                    : own.rewriteHidden(loader, name, classFile);
            return changed == null ? null : log.changed(name, changed);
        } catch (StackOverflowError e) {
            throw e; // The caller defines no class.
        } catch (Throwable e) {
            Failure.record(name, e);
            return null;
        }
    }

    /** The cache serves only a class that no other agent has changed. */
    private byte @Nullable [] ofJdk(String name, boolean redefined, byte[] classFile) {
        JdkClass known = jdk.find(name);
        if (!known.isChanged()) {
            return !known.isOriginal(classFile) && relevance.concerns(name, classFile) ? rewrite(name, classFile)
                    : null;
        }
        seen.add(name);
        if (known.isOriginal(classFile) || redefined && known.hasOriginalCode(classFile)) {
            return log.changed(name, known.rewritten());
        }
        log.step("the cache has other code for ".concat(name));
        return rewrite(name, classFile);
    }

    private byte @Nullable [] ofApplication(Module module, Origin from, String name, boolean redefined,
            byte[] classFile) {
        ApiCalls calls = ApiCalls.in(classFile);
        DetsimClasses.buggifyPlaces.addAll(calls.buggify());
        DetsimClasses.assertions.putAll(calls.assertions());
        ProjectClasses classes = project;
        if (classes != null) {
            classes.loading(name, calls);
        }
        StaticsTransformer own = statics;
        boolean grows = relevance.inherits(classFile) && (!redefined || grown.contains(name));
        byte[] more = grows ? inherited.add(classFile) : null;
        if (more != null) {
            grown.add(name);
        }
        byte[] whole = more == null ? classFile : more;
        byte[] changed = own == null ? byTableAlone(name, whole, relevance.concernsApplication(name, whole))
                : own.rewrite(from, name, redefined, whole);
        byte[] made = withBodies(module, name, redefined, changed == null ? more : changed, classFile);
        if (classes != null) {
            made = classes.tracked(from.loader(), name, classFile, made);
        }
        WatchedFields fields = watched;
        byte[] result = fields == null ? made : fields.told(from, classFile, made);
        result = classes == null ? result : classes.ofRewritten(from.loader(), name, classFile, result);
        return result == null ? null : log.changed(name, result);
    }

    /** Last, since handlers are rewritten that a killed thread must not run, and it must run these. */
    private byte @Nullable [] withBodies(Module module, String name, boolean redefined, byte @Nullable [] made,
            byte[] classFile) {
        boolean isJna = name.equals(JnaBodies.NATIVE);
        boolean isSimulated = NativeBodies.concern(name);
        boolean isGuarded = !CachedModules.isOfJdk(module) && Natives.needGuards(name, classFile);
        if (!isJna && !isSimulated && !isGuarded || redefined && !grown.contains(name)) {
            return made;
        }
        grown.add(name);
        byte[] whole = made == null ? classFile : made;
        return isJna ? JnaBodies.add(whole) : isSimulated ? NativeBodies.add(whole) : NativeGuards.add(whole);
    }

    private static byte @Nullable [] withJnaBodies(@Nullable Class<?> redefined, byte @Nullable [] made,
            byte[] classFile) {
        DetsimJnaHooks.Bodies mapped = redefined == null ? null : DetsimJnaHooks.bodies;
        return mapped != null && mapped.has(redefined) ? JnaBodies.add(made == null ? classFile : made) : made;
    }

    /** Rewrites a class outside the JDK by the table. */
    byte @Nullable [] ofApplication(String name, byte[] classFile, Fallbacks fallbacks) {
        return byTable(name, classFile, relevance.concernsApplication(name, classFile), fallbacks);
    }

    /** For {@code statics=off}, where no other rewriting comes first. */
    private byte @Nullable [] byTableAlone(String name, byte[] classFile, boolean concerned) {
        Fallbacks fallbacks = new Fallbacks(name);
        byte[] made = fallbacks.retry(() -> byTable(name, classFile, concerned, fallbacks));
        DetsimClasses.gaps.addAll(fallbacks.gaps());
        return made;
    }

    private byte @Nullable [] byTable(String name, byte[] classFile, boolean concerned, Fallbacks fallbacks) {
        Rewritten rewritten = concerned || JdkRaceHooks.concern(name) || LogCalls.concern(name)
                ? rewriterOf(name).rewrite(name, classFile, fallbacks) : null;
        return rewritten == null ? null : rewritten.classFile();
    }

    private ClassRewriter rewriterOf(String name) {
        StaticsTransformer own = statics;
        return own != null && Loggers.contain(name) && !own.isKept(name) ? ownLoggers : rewriter;
    }

    private byte @Nullable [] rewrite(String name, byte[] classFile) {
        Rewritten rewritten = rewriter.rewrite(name, classFile);
        return rewritten == null ? null : log.changed(name, rewritten.classFile());
    }
}
