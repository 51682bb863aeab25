package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;

/** The hook for the programs that a simulated process starts. */
public final class DetsimCommandHooks {
    private DetsimCommandHooks() {
    }

    /** {@code ProcessBuilder.start} in a world. Native libraries only ask programs about the machine, and can do without them. */
    public static Process start(ProcessBuilder builder, Redirect @Nullable [] redirects) throws IOException {
        DetsimWorld world = DetsimWorld.current();
        for (int i = 0; redirects != null && i < redirects.length; i++) {
            if (redirects[i] instanceof ProcessBuilder.RedirectPipeImpl) {
                throw world.refuse("java.lang.ProcessBuilder.startPipeline(List)");
            }
        }
        if (builder.command().isEmpty()) {
            throw new ArrayIndexOutOfBoundsException("Index 0 out of bounds for length 0");
        }
        String caller = DetsimNatives.caller();
        return world.runtime.start(builder, DetsimNatives.admits(caller) || caller.startsWith("com.sun.jna."));
    }
}
