package dev.detsim.agent.rewrite;

import org.objectweb.asm.Opcodes;

/**
 * The declaration of a field that an instruction names, possibly through a subclass.
 *
 * @param owner  the internal name of the declaring class, or that in the instruction if the declaration is unknown
 * @param access the modifiers, or 0 if the declaration is unknown
 * @param isOverloaded whether a search by name alone could find a field of another type, which obfuscators cause
 */
public record DeclaredField(String owner, String name, int access, boolean isOverloaded) {
    /** Creates the declaration of a field that its name identifies. */
    public DeclaredField(String owner, String name, int access) {
        this(owner, name, access, false);
    }

    /** Returns the number by which the race detector tells the fields of an object apart. */
    int key() {
        boolean isSizeOfMap = name.equals("size") && owner.startsWith("java/util/") && owner.endsWith("Map");
        return isSizeOfMap ? DetsimCalleeAccesses.SIZE_OF_MAP : (owner + '.' + name).hashCode();
    }

    /** Returns whether accesses to the field can race. */
    boolean isPlain() {
        return (access & (Opcodes.ACC_VOLATILE | Opcodes.ACC_FINAL)) == 0 && !name.startsWith("this$")
                && !name.startsWith("val$");
    }
}
