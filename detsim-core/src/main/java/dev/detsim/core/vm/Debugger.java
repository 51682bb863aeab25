package dev.detsim.core.vm;

import java.util.Arrays;
import java.util.regex.Pattern;
import jdk.internal.misc.Unsafe;
import jdk.internal.misc.VM;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this JVM has a debugger, or another agent that follows virtual threads: it must be told of each
 * switch, or it looks at stacks that are being moved, which is the end of the JVM.
 */
public final class Debugger {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long FOLLOWS_VIRTUAL_THREADS =
            VmSymbols.addressOf("_ZN11JvmtiExport28_can_support_virtual_threadsE");
    private static final Pattern AGENT = Pattern.compile("-agentlib:|-agentpath:|-Xrun");
    private static final boolean MAY_BE_PRESENT = came(VM.getRuntimeArguments());

    private Debugger() {
    }

    /** True from the moment at which the agent has asked the VM for that; a debugger that waits to be attached counts. */
    public static boolean isPresent() {
        return FOLLOWS_VIRTUAL_THREADS == 0 ? MAY_BE_PRESENT : U.getByte(FOLLOWS_VIRTUAL_THREADS) != 0;
    }

    /** Where the VM does not say what an agent has asked for, each one in C that came with the JVM is taken for a debugger.
     * The arguments are null if the JVM was started without any option. */
    static boolean came(String @Nullable... arguments) {
        return arguments != null && Arrays.stream(arguments).anyMatch(argument -> AGENT.matcher(argument).lookingAt());
    }
}
