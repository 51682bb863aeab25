package dev.detsim.agent.start;

import dev.detsim.agent.AgentException;
import dev.detsim.agent.cache.CacheDirectory;
import dev.detsim.agent.cache.JdkCache;
import dev.detsim.agent.classfile.Relevance;
import dev.detsim.agent.jdk.JdkNeeds;
import dev.detsim.agent.rewrite.ClassRewriter;
import dev.detsim.agent.rewrite.Gap;
import dev.detsim.agent.rewrite.HookMethods;
import dev.detsim.agent.rewrite.InheritedMethods;
import dev.detsim.agent.rewrite.NativeBodies;
import dev.detsim.agent.rewrite.RaceHooks;
import dev.detsim.agent.rewrite.Substitutes;
import dev.detsim.agent.statics.ShareList;
import dev.detsim.agent.statics.StaticsCache;
import dev.detsim.agent.table.Platform;
import dev.detsim.agent.table.RewriteTable;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** The start of the agent, step by step. */
public final class Startup {
    private static boolean come;
    private static @Nullable Start waiting;

    private Startup() {
    }

    /** The part of the start that waits until a simulation is possible. */
    private interface Start {
        void run() throws Exception;
    }

    /**
     * The agent has come with the JVM. It waits if detsim's API is not on the class path, so that a program that cannot simulate
     * stays as it is and costs nothing.
     */
    public static void run(@Nullable String arguments, Instrumentation instrumentation) throws Exception {
        come(arguments, instrumentation, true);
    }

    /** The agent has come into a running JVM. */
    public static void attach(@Nullable String arguments, Instrumentation instrumentation) throws Exception {
        come(arguments, instrumentation, false);
    }

    /** A second agent of this kind in the JVM only wakes the first, if that waits. */
    private static synchronized void come(@Nullable String arguments, Instrumentation instrumentation, boolean withJvm)
            throws Exception {
        if (come) {
            wake();
            return;
        }
        come = true;
        AgentOptions options = AgentOptions.parse(arguments, System.getenv());
        CacheDirectory directory = CacheDirectory.choose(options.cache(), System.getenv());
        waiting = () -> startOrExplain(options, directory, instrumentation);
        if (!withJvm || options.statics().isPresent() || isApiOnClassPath()) {
            wake();
        }
    }

    /** Starts the agent if it waits; returns whether it did. */
    public static synchronized boolean wake() throws Exception {
        Start start = waiting;
        waiting = null;
        if (start != null) {
            start.run();
        }
        return start != null;
    }

    /** On a JDK that detsim does not know, the first step that fails is one of many. */
    private static void startOrExplain(AgentOptions options, CacheDirectory directory, Instrumentation instrumentation)
            throws Exception {
        try {
            start(options, directory, instrumentation);
        } catch (Exception | LinkageError | InternalError e) {
            throw OtherJdk.reason(e);
        }
    }

    /** What this JDK, which is newer than detsim, lacks of what detsim uses. */
    public static String differences() throws Exception {
        return OtherJdk.differences();
    }

    private static void start(AgentOptions options, CacheDirectory directory, Instrumentation instrumentation)
            throws Exception {
        ClassPath.find(instrumentation);
        Collection<String> opened = JavaBase.open(instrumentation);
        JavaBase.fixOrderOfImmutableCollections();
        Log log = new Log(options.debug() ? directory.debug() : null);
        AgentJar jar = AgentJar.own();
        HookClasses.define(jar.hooks());
        DetsimStartup.loader = ClassPath.loader();
        DetsimStartup.seesRaces = RaceHooks.ON;
        ClassHashes.begin(instrumentation);
        log.step("hooks defined");
        BackgroundStep<JdkCache> known =
                BackgroundStep.begin(() -> directory.open(jar.digest(), RaceHooks.ON, log::step));
        BackgroundStep<StaticsCache> applications = BackgroundStep.begin(() -> applications(directory, jar, log));
        BackgroundStep<Shared> shared =
                BackgroundStep.begin(() -> new Shared(ShareList.PROPERTY, Loggers::share, ShareList.product(),
                        Shared::missing));
        RewriteTable table = RewriteTable.product(jar.rewrites());
        Relevance relevance = new Relevance(table);
        HookMethods hooks = new HookMethods(jar.hooks().values());
        ClassRewriter rewriter = new ClassRewriter(table, hooks);
        if (Platform.running() != Platform.LINUX) {
            HookClasses.defineSubstitutes(jar.hooks(), rewriter);
        }
        DetsimReflectionHooks.use(Substitutes.of(table, hooks));
        DetsimNatives.admitted = Natives.admitted();
        log.step("table of " + table.rows().size() + " rewrite rules");
        JdkCache cache = known.result();
        if (!cache.hasHashes()) {
            directory.create(cache, new JdkNeeds(table, jar.hooks()), log::step);
        }
        DetsimArchive.use(cache.hashes());
        log.step("cache of " + cache.size() + " classes in " + directory);
        JdkRewriter jdk = new JdkRewriter(cache, relevance, rewriter);
        Rewriting rewriting = new Rewriting(jdk, relevance, rewriter,
                new ClassRewriter(table.without("logger.txt"), hooks), new InheritedMethods(table, hooks), log);
        StaticsCache statics = applications.result();
        if (options.statics().orElse(true)) {
            new StaticsActivation(instrumentation, rewriting, shared.result(), statics,
                    options.points()).begin();
            log.step("static state per process");
        } else {
            DetsimClasses.gaps.add(Gap.STATICS_OFF.in("any class"));
        }
        jdk.prepare(instrumentation, jar.hooks().values());
        log.step("startup classes");
        install(instrumentation, rewriting, new Retransformation(instrumentation, jdk, relevance), log);
        SecondAgent.begin(jar.path(), rewriting);
        acceptLateTransformers(SecondAgent.beginThird(jar.path(), rewriting));
        OtherAgents.detsimHasStarted();
        log.step("second agent");
        DetsimVirtualThreads.install(jar.hooks().get(HookClasses.KERNEL), jar.hooks().get(HookClasses.TRANSITIONS));
        JavaBase.closeToReflection(opened);
        jdk.finishPreparation(instrumentation);
        log.step("kernel");
    }

    private static void install(Instrumentation instrumentation, Rewriting rewriting, Retransformation retransformation,
            Log log) throws ClassNotFoundException {
        initializeWorlds();
        ClassHashes.settle(instrumentation);
        DetsimOldObjects.renewOptions();
        log.step("hashes of classes");
        ArchiveBypass.install(instrumentation);
        ClassFileTransformer transformer = OtherAgents.before(rewriting);
        instrumentation.addTransformer(transformer, true);
        instrumentation.setNativeMethodPrefix(transformer, NativeBodies.PREFIX);
        DetsimOldObjects.loadedClasses = instrumentation::getAllLoadedClasses;
        DetsimHiddenClassHooks.rewriter = rewriting::hidden;
        Completion completion = new Completion(instrumentation, rewriting, retransformation);
        DetsimStartup.isNeverRewritten = Exclusions::contains;
        DetsimStartup.isPendingJdkClass = rewriting::isPending;
        DetsimStartup.completion = completion;
        DetsimStartup.checkForMissedClasses = completion::checkForMissedClasses;
        WatchedFields watched = new WatchedFields(instrumentation, retransformation);
        rewriting.tell(watched);
        DetsimWrites.watch = watched::watch;
        DetsimAccessTrace.instrument = watched::trace;
        DetsimAccessTrace.restore = watched::stopTracing;
        JnaClasses.install(retransformation);
        retransformation.retransform(OtherAgents.callers());
        retransformation.run();
        stopAfterFailure();
        log.step("loaded classes retransformed");
        ClassHashes.settle(instrumentation);
        log.step("hashes of the classes loaded during startup");
    }

    /** These transformers belong to the last agent, because the JVM does not show an agent the classes that its transformers load. */
    private static void acceptLateTransformers(Instrumentation last) {
        DetsimMockHooks.lateTransformers = (instrumentation, transformer) -> {
            OtherAgents.isUsedByMockito(instrumentation);
            last.addTransformer((ClassFileTransformer) transformer, true);
        };
    }

    /**
     * The class of worlds is initialised while no hook asks for it. That takes locks (of reference queues, for one) which
     * threads of the JDK hold when they come to a hook: each would wait for the other.
     */
    private static void initializeWorlds() {
        DetsimMode.inWorld();
    }

    private static StaticsCache applications(CacheDirectory directory, AgentJar jar, Log log) {
        // With the race detector's hooks, the same build makes other classes.
        String build = Long.toHexString(jar.digest()) + "|" + RaceHooks.ON;
        StaticsCache cache = directory.path().map(path -> StaticsCache.open(path, build, log::step))
                .orElseGet(StaticsCache::inMemory);
        log.step("cache of " + cache.size() + " application classes");
        return cache;
    }

    private static boolean isApiOnClassPath() {
        return ClassLoader.getSystemResource("dev/detsim/Sim.class") != null;
    }

    private static void stopAfterFailure() {
        if (DetsimStartup.failure != null) {
            throw new AgentException(DetsimStartup.failure);
        }
    }
}
