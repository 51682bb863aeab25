package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.function.IntPredicate;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Records which classes of the project one world uses. Only the worlds of a daemon have such a record. The agent numbers the classes of each
 * build, and calls {@link #runs} at the start of their methods.
 */
public abstract class DetsimInputs {
    /** The class has run in a simulated process. */
    private static final byte IN_PROCESS = 1;
    /** The class has run in real mode or in one step, and its result ends with the world. */
    private static final byte CHECKED = 2;

    /**
     * Gets, in real mode, the number of each class that runs outside of a simulated process. It returns whether the result ends with the
     * caller's world. It is null in a JVM that serves only one build.
     */
    protected static @Nullable IntPredicate endsWithWorld;

    private byte[] uses = new byte[0];
    /** For each class: JaCoCo's probes of the whole JVM, and this world's own. */
    private boolean[] @Nullable [] sharedProbes = new boolean[0][];
    private boolean[] @Nullable [] ownProbes = new boolean[0][];

    /** Creates an empty record. */
    protected DetsimInputs() {
    }

    /** Notes, in real mode, that the world has asked for a class of the project by its binary name. */
    protected abstract void addNamed(String name);

    /** Returns the record of the world that the calling thread works for, also in real mode; null if there is none. */
    public static @Nullable DetsimInputs current() {
        DetsimCarrier c = DetsimCarrier.current();
        return c == null || c.home == null ? null : c.home.inputs;
    }

    /** Start of each method of the project's classes. */
    @ForceInline
    public static void runs(int index) {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null && thread.wholeSteps == 0 && thread.view.statics != DetsimHolderTable.OUTSIDE) {
            DetsimInputs inputs = thread.world.inputs;
            if (inputs != null && index < inputs.uses.length && inputs.uses[index] != 0) {
                return;
            }
        }
        record(index);
    }

    private static void record(int index) {
        DetsimInputs inputs = current();
        boolean hasOwnStatics = inputs != null && DetsimHolderTable.current() != DetsimHolderTable.OUTSIDE;
        DetsimContinuation thread = DetsimCarrier.running();
        if (inputs != null && hasOwnStatics) {
            inputs.grow(index);
            inputs.uses[index] |= IN_PROCESS;
            if ((thread != null && thread.wholeSteps == 0) || (inputs.uses[index] & CHECKED) != 0) {
                return;
            }
        }
        if (askListener(index) && inputs != null) {
            inputs.grow(index);
            inputs.uses[index] |= CHECKED;
        }
    }

    private static boolean askListener(int index) {
        DetsimMode.enterReal();
        try {
            return endsWithWorld != null && endsWithWorld.test(index);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Replaces JaCoCo's probes of a class by those of the caller's world, so that the coverage of a run can be added to a later build. */
    public static boolean[] probes(Object shared, int index) {
        DetsimInputs inputs = current();
        if (inputs == null) {
            return (boolean[]) shared;
        }
        inputs.grow(index);
        boolean[] own = inputs.ownProbes[index];
        if (own == null) {
            own = new boolean[((boolean[]) shared).length];
            inputs.sharedProbes[index] = (boolean[]) shared;
            inputs.ownProbes[index] = own;
        }
        return inputs.sharedProbes[index] == shared ? own : (boolean[]) shared;
    }

    private void grow(int index) {
        if (index >= uses.length) {
            int length = 2 * index + 2;
            byte[] moreUses = new byte[length];
            boolean[][] moreShared = new boolean[length][];
            boolean[][] moreOwn = new boolean[length][];
            System.arraycopy(uses, 0, moreUses, 0, uses.length);
            System.arraycopy(sharedProbes, 0, moreShared, 0, uses.length);
            System.arraycopy(ownProbes, 0, moreOwn, 0, uses.length);
            uses = moreUses;
            sharedProbes = moreShared;
            ownProbes = moreOwn;
        }
    }

    /** Notes that the caller has found a class by its name. */
    static void found(@Nullable Class<?> type) {
        if (type != null && type.isArray()) {
            found(type.getComponentType());
        } else if (type != null && DetsimProject.has(type)) {
            looksUp(type.getName());
        }
    }

    /** Notes that the caller looks for a class, which need not exist. */
    static void looksUp(@Nullable String name) {
        DetsimInputs inputs = current();
        if (inputs != null && name != null) {
            DetsimMode.enterReal();
            try {
                if (DetsimProject.isOwned.test(name)) {
                    inputs.addNamed(name);
                }
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Returns a number above that of each class that has run. */
    protected final int classes() {
        return uses.length;
    }

    /** Returns whether code of a class has run. */
    protected final boolean hasRun(int index) {
        return uses[index] != 0;
    }

    /** Returns this world's probes of a class; null if JaCoCo has none. */
    protected final boolean @Nullable [] ownProbes(int index) {
        return ownProbes[index];
    }

    /** Returns the probes that they stand for. */
    protected final boolean @Nullable [] sharedProbes(int index) {
        return sharedProbes[index];
    }
}
