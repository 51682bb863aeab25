package java.lang;

import dev.detsim.hooks.Nullable;
import java.security.ProtectionDomain;

/** The hooks of the JDK's support for Java agents. A manager holds the class file transformers of one agent. */
public final class DetsimAgentHooks {
    /** Set by the agent before it rewrites any class. */
    @SuppressWarnings("NullAway.Init")
    public static volatile Agents agents;
    /** Whether OpenTelemetry's agent instruments this JVM. It shares caches and queues between worlds, so that no seed would replay. */
    public static volatile boolean hasOpenTelemetry;

    private DetsimAgentHooks() {
    }

    /** Implements these hooks. It belongs to the agent, because {@code java.base} cannot name the types of {@code java.instrument}. */
    public interface Agents {
        /** See {@link DetsimAgentHooks#created}. */
        void created(Object manager, boolean canRetransform);

        /** See {@link DetsimAgentHooks#transform}. */
        byte @Nullable [] transform(Object manager, Module module, ClassLoader loader, String name, Class<?> redefined,
                ProtectionDomain domain, byte[] classFile);

        /** See {@link DetsimAgentHooks#transformer}. */
        Object transformer(Object registered);
    }

    /** Exit of a manager's constructor. */
    public static void created(Object manager, boolean canRetransform) {
        agents.created(manager, canRetransform);
    }

    /** Replaces the JVM's call of a manager. Returns the changed class file, or null. */
    public static byte @Nullable [] transform(Object manager, Module module, ClassLoader loader, String name,
            Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        return agents.transform(manager, module, loader, name, redefined, domain, classFile);
    }

    /** Returns the transformer that a manager calls in place of one that its agent has registered. */
    public static Object transformer(Object registered) {
        return agents.transformer(registered);
    }
}
