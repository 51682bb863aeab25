package dev.detsim.agent.start;

import dev.detsim.agent.cache.CachedModules;
import dev.detsim.agent.cache.JdkCache;
import dev.detsim.agent.cache.JdkClass;
import dev.detsim.agent.cache.Linking;
import dev.detsim.agent.classfile.ClassOutline;
import dev.detsim.agent.classfile.Relevance;
import dev.detsim.agent.jdk.JdkNeeds;
import dev.detsim.agent.jdk.SystemClasses;
import dev.detsim.agent.rewrite.ClassRewriter;
import dev.detsim.agent.rewrite.RewriteException;
import dev.detsim.agent.statics.JdkPackages;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites each class of the {@link CachedModules} when a JVM first needs it, and keeps it in the cache. The result depends only on the class
 * file in the JDK's image, so it is the same whatever the cache holds.
 *
 * <p>The rewriter itself uses the JDK, and fails if it needs the class that the JVM is just loading. All classes that it can need must
 * therefore be in the cache before a transformer is installed. These <em>startup classes</em> are those that a JVM loads while it runs the
 * rewriter on all its loaded classes, and those that the hooks name, because the rewriter later calls a JDK with hooks. In a JVM that
 * verifies the JDK, they are all classes of {@code java.base}.
 */
final class JdkRewriter {
    /** Classes that the rewriter needs only after contention, hash collisions or with a short stack. */
    private static final List<String> RARELY_NEEDED = List.of(
            "java/util/HashMap$TreeNode", "java/util/concurrent/ConcurrentHashMap$CounterCell",
            "java/util/concurrent/ConcurrentHashMap$ForwardingNode", "java/util/concurrent/ConcurrentHashMap$TreeBin",
            "java/util/concurrent/ConcurrentHashMap$TreeNode", "java/util/concurrent/FutureTask$WaitNode",
            "java/util/concurrent/ThreadLocalRandom", "java/util/concurrent/locks/LockSupport");

    private final JdkCache cache;
    private final Relevance relevance;
    private final ClassRewriter rewriter;
    /** The startup classes that this JVM has found; empty if the cache had them. */
    private final Set<String> startup = new TreeSet<>();

    JdkRewriter(JdkCache cache, Relevance relevance, ClassRewriter rewriter) {
        this.cache = cache;
        this.relevance = relevance;
        this.rewriter = rewriter;
    }

    /** Puts the startup classes into the cache, unless it has them. Call before the transformer is installed. */
    void prepare(Instrumentation instrumentation, Collection<byte[]> hooks) throws ClassNotFoundException {
        // These two are asked while a class is loaded, and so must be initialized before.
        Class.forName(JdkPackages.class.getName());
        Class.forName(DetsimStack.class.getName());
        if (cache.hasStartupClasses()) {
            return;
        }
        try {
            if (Linking.running() == Linking.VERIFYING) {
                SystemClasses.ofBase().forEach(this::add);
            }
            RARELY_NEEDED.forEach(this::addWithSupertypes);
            hooks.forEach(hook -> ClassOutline.namedClasses(hook).forEach(this::addWithSupertypes));
            for (int before = 0; before < startup.size();) {
                before = startup.size();
                loadedNames(instrumentation).forEach(this::add);
            }
        } catch (RewriteException e) {
            throw JdkNeeds.refusal(List.of(String.valueOf(e.getMessage())));
        }
    }

    /** Lists the startup classes in the cache, including those that the rest of the agent's start has loaded. */
    void finishPreparation(Instrumentation instrumentation) {
        if (!startup.isEmpty()) {
            for (String name : loadedNames(instrumentation)) {
                find(name);
                startup.add(name);
            }
            cache.putStartupClasses(startup);
        }
    }

    /**
     * Writes the new classes to the cache's file. Never call this while the JVM loads a JDK class: other agents add their own code to the JDK's
     * I/O, which could need that class.
     */
    void store() {
        cache.store();
    }

    private void addWithSupertypes(@Nullable String name) {
        byte[] classFile = name == null || startup.contains(name) ? null : SystemClasses.read(name);
        if (name != null && classFile != null) {
            add(name);
            ClassOutline outline = ClassOutline.of(classFile);
            addWithSupertypes(outline.superName());
            outline.interfaces().forEach(this::addWithSupertypes);
        }
    }

    /** Also rewrites a class that the cache has, because only running the rewriter loads the classes that it needs. */
    private void add(String name) {
        if (startup.add(name)) {
            rewrite(name);
        }
    }

    private static List<String> loadedNames(Instrumentation instrumentation) {
        List<String> names = new ArrayList<>();
        for (Class<?> loaded : instrumentation.getAllLoadedClasses()) {
            String name = loaded.getName().replace('.', '/');
            if (isCached(loaded) && !Exclusions.contains(name)) {
                names.add(name);
            }
        }
        return names;
    }

    private static boolean isCached(Class<?> type) {
        return !type.isArray() && !type.isHidden() && CachedModules.contains(type.getModule());
    }

    /** Returns whether the rewriting changes a loaded class. */
    boolean changes(Class<?> loaded) {
        if (!isCached(loaded)) {
            return false;
        }
        String name = loaded.getName().replace('.', '/');
        return !Exclusions.contains(name) && find(name).isChanged();
    }

    /** Returns whether the rewriting can change the class with this internal name. Rewrites nothing. */
    boolean mayChange(String name) {
        JdkClass known = cache.get(name);
        return known == null ? JdkPackages.contains(name) && !Exclusions.contains(name) : known.isChanged();
    }

    /** Returns what becomes of a class of the cached modules. */
    JdkClass find(String name) {
        JdkClass known = cache.get(name);
        if (known != null) {
            return known;
        }
        // The JVM loads the JDK's classes at any depth. Otherwise, a program near the end of its stack would work only with a full cache.
        Miss miss = new Miss(name);
        return DetsimStack.hasRoomToRewrite() ? miss.call() : BackgroundStep.begin(miss).result();
    }

    /** The work for a class that was not in the cache. Linking a lambda instead would need much stack. */
    private final class Miss implements Callable<JdkClass> {
        private final String name;

        Miss(String name) {
            this.name = name;
        }

        @Override
        public JdkClass call() {
            return rewrite(name);
        }
    }

    private JdkClass rewrite(String name) {
        byte[] original = SystemClasses.read(name);
        if (original == null) {
            cache.put(name, JdkClass.GENERATED, JdkClass.GENERATED);
            return JdkClass.GENERATED;
        }
        // Only the initializers of java.base need a rule of their own, because rewriting all of them would slow down each JVM's start.
        boolean isConcerned = SystemClasses.isOfBase(name) ? relevance.concerns(name, original)
                : relevance.concernsApplication(name, original);
        ClassRewriter.JdkForms forms = rewriter.rewriteJdk(name, original, isConcerned);
        JdkClass used = JdkClass.of(original, forms.used());
        byte[] plain = forms.withoutRaceHooks();
        cache.put(name, plain == forms.used() ? used : JdkClass.of(original, plain), used);
        return used;
    }
}
