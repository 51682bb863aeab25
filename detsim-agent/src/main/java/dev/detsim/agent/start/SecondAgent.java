package dev.detsim.agent.start;

import dev.detsim.agent.cache.CachedModules;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sun.instrument.InstrumentationImpl;

/**
 * A second transformer, for classes that the JVM does not show to the first: those that a thread needs for the first
 * time within the first transformer. It is also asked after the first one. It rewrites those JDK and application classes.
 *
 * <p>Rewriting a JDK class here can load further JDK classes, which are in the cache. A third agent serves those.
 */
public final class SecondAgent implements ClassFileTransformer {
    private static volatile @Nullable Instrumentation own;
    private final Rewriting rewriting;
    private final boolean isForJdkOnly;

    private SecondAgent(Rewriting rewriting, boolean isForJdkOnly) {
        this.rewriting = rewriting;
        this.isForJdkOnly = isForJdkOnly;
    }

    /** Called by the JVM, as the manifest says. */
    public static void agentmain(@Nullable String options, Instrumentation instrumentation) {
        own = instrumentation;
    }

    /** Comes after the first agent, which is asked first where both are. */
    static void begin(String jar, Rewriting rewriting) {
        load(jar).addTransformer(new SecondAgent(rewriting, false), true);
    }

    /** Starts and returns the third agent. */
    static Instrumentation beginThird(String jar, Rewriting rewriting) {
        Instrumentation third = load(jar);
        third.addTransformer(new SecondAgent(rewriting, true), true);
        return third;
    }

    /** Starts one more agent. The JVM calls its transformers after those of all earlier agents. */
    private static Instrumentation load(String jar) {
        InstrumentationImpl.loadAgent(jar);
        return Objects.requireNonNull(own, "the JVM did not start the second agent");
    }

    @Override
    public byte @Nullable [] transform(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile) {
        return module == null || redefined != null || isForJdkOnly && !CachedModules.contains(module) ? null
                : rewriting.rewriteIfMissed(module, loader, name, domain, classFile);
    }
}
