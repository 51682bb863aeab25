package dev.detsim.agent.start;

import dev.detsim.agent.rewrite.Gap;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.IllegalClassFormatException;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;
import sun.instrument.InstrumentationImpl;
import sun.instrument.TransformerManager;

/**
 * Runs the transformers of other agents before detsim's, whichever agent starts first.
 *
 * <p>The JVM calls the transformers that can retransform in the order of their agents. A later agent would add code that detsim never rewrites,
 * and would meet references to holders, for which it finds no class files. The JVM's calls of such an agent are therefore skipped, and
 * detsim's transformer makes them first. Transformers that cannot retransform, such as JaCoCo's, come first anyway.
 */
final class OtherAgents implements DetsimAgentHooks.Agents, ClassFileTransformer {
    private static final String BLOCKHOUND = "reactor.blockhound.NativeWrappingClassFileTransformer";
    private static final String BLOCKHOUND_GAP = Gap.BLOCKHOUND.in("a simulation");
    /**
     * The package of the class loader of OpenTelemetry's agent. Unless that agent is turned off, it registers a generated subclass of a
     * transformer of Byte Buddy.
     */
    private static final String OPEN_TELEMETRY = "io.opentelemetry.javaagent.";

    private final ClassFileTransformer own;
    private final List<TransformerManager> later = new CopyOnWriteArrayList<>();
    /** The managers of the agents that have started after detsim's, except the one that has only given Mockito its instrumentation. */
    private final List<Object> attached = new CopyOnWriteArrayList<>();
    private volatile @Nullable Object ofMockito;
    private volatile boolean hasStarted;

    private OtherAgents(ClassFileTransformer own) {
        this.own = own;
    }

    /** Returns the transformer that runs those of later agents, and then {@code own}. */
    static ClassFileTransformer before(ClassFileTransformer own) throws ClassNotFoundException {
        // The hooks run whenever a class is loaded, so they must load none themselves.
        Class.forName(MutedTransformer.class.getName());
        var agents = new OtherAgents(own);
        DetsimAgentHooks.agents = agents;
        return agents;
    }

    /** Returns the JDK classes that call the hooks. They must be rewritten first, because they decide which transformers see the rest. */
    static List<Class<?>> callers() {
        return List.of(TransformerManager.class, InstrumentationImpl.class);
    }

    /** Call when detsim has registered its own transformers. All later ones belong to other agents. */
    static void detsimHasStarted() {
        ((OtherAgents) DetsimAgentHooks.agents).hasStarted = true;
    }

    /** Takes the instrumentation that Mockito uses. Its agent has changed no class as long as it has no transformer of its own. */
    static void isUsedByMockito(Object instrumentation) {
        var agents = (OtherAgents) DetsimAgentHooks.agents;
        Object manager = Unsafe.getUnsafe().getReference(instrumentation,
                Unsafe.getUnsafe().objectFieldOffset(InstrumentationImpl.class, "mTransformerManager"));
        if (agents.attached.remove(manager)) {
            agents.ofMockito = manager;
        }
    }

    /** Forgets the agents of the command line. A JVM becomes a daemon only if they allow it. */
    static void daemonHasStarted() {
        ((OtherAgents) DetsimAgentHooks.agents).attached.clear();
    }

    /** Returns whether an agent that was attached to a daemon may have changed classes. */
    static boolean areAttached() {
        return !((OtherAgents) DetsimAgentHooks.agents).attached.isEmpty();
    }

    @Override
    public void created(Object manager, boolean canRetransform) {
        if (hasStarted) {
            attached.add(manager);
        }
        if (hasStarted && canRetransform) {
            later.add((TransformerManager) manager);
        }
    }

    @Override
    public byte @Nullable [] transform(Object manager, Module module, ClassLoader loader, String name,
            Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        if (manager.equals(ofMockito)) {
            ofMockito = null;
            attached.add(manager);
        }
        return later.contains(manager) ? null
                : ((TransformerManager) manager).transform(module, loader, name, redefined, domain, classFile);
    }

    @Override
    public Object transformer(Object registered) {
        String name = registered.getClass().getName();
        if (name.equals(BLOCKHOUND)) {
            DetsimClasses.gaps.add(BLOCKHOUND_GAP);
        } else if (name.startsWith("net.bytebuddy.")) {
            ClassLoader loader = registered.getClass().getSuperclass().getClassLoader();
            DetsimAgentHooks.hasOpenTelemetry |=
                    loader != null && loader.getClass().getName().startsWith(OPEN_TELEMETRY);
        }
        return MutedTransformer.mutes(name) ? new MutedTransformer((ClassFileTransformer) registered) : registered;
    }

    @Override
    public byte @Nullable [] transform(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile)
            throws IllegalClassFormatException {
        byte[] input = classFile;
        for (int i = 0; i < later.size(); i++) {
            byte[] changed = later.get(i).transform(module, loader, name, redefined, domain, input);
            input = changed == null ? input : changed;
        }
        byte[] rewritten = own.transform(module, loader, name, redefined, domain, input);
        return rewritten != null || input == classFile ? rewritten : input;
    }
}
