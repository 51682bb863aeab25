package dev.detsim.agent.start;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import jdk.internal.misc.VM;
import org.jspecify.annotations.Nullable;

/**
 * Makes the JVM parse each further class from its class file, instead of taking it from the user's class data archive.
 *
 * <p>An archived class can hold resolved references to methods of its superclasses and of the JDK's core classes. When such a method is
 * retransformed, HotSpot updates only the classes that are already loaded. A class that it takes from the archive later calls the old
 * method, which has no hooks, and if it is native, may have no implementation. The JDK's default archive holds no such references.
 */
final class ArchiveBypass implements ClassFileTransformer {
    private ArchiveBypass() {
    }

    /**
     * Call before the first retransformation. The JVM treats a transformer that cannot retransform as an agent of its own, and therefore
     * also shows it the classes that the other transformers load.
     */
    static void install(Instrumentation instrumentation) {
        String[] arguments = VM.getRuntimeArguments(); // Null if the JVM has no options.
        for (String argument : arguments == null ? new String[0] : arguments) {
            if (argument.contains("SharedArchiveFile=") || argument.contains("AOTCache=")) {
                instrumentation.addTransformer(new ArchiveBypass(), false);
                return;
            }
        }
    }

    /** The JVM takes any result other than null for a changed class. */
    @Override
    public byte @Nullable [] transform(@Nullable Module module, @Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile) {
        return redefined == null ? classFile : null;
    }
}
