package dev.detsim.agent.statics;

import java.util.HashSet;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Raises the version of a class file. The JVM tolerates some flags and duplicates in old versions only, so these are removed. */
final class OldVersions {
    private static final int SINCE_5 = Opcodes.ACC_ENUM | Opcodes.ACC_ANNOTATION;
    private static final int NOT_ABSTRACT = Opcodes.ACC_SYNCHRONIZED | Opcodes.ACC_STRICT;

    private OldVersions() {
    }

    /** Raises the class to a version, unless it has that version or a later one. Returns whether it did. */
    static boolean raise(ClassNode type, int version) {
        int major = type.version & 0xffff;
        if (major >= version) {
            return false;
        }
        int unknown = major < Opcodes.V1_5 ? SINCE_5 : 0;
        type.version = version;
        type.access = classFlags(type.access & ~unknown);
        for (InnerClassNode inner : type.innerClasses) {
            inner.access = classFlags(inner.access & ~unknown);
        }
        for (FieldNode field : type.fields) {
            field.access &= ~unknown;
        }
        type.methods.forEach(OldVersions::clean);
        return true;
    }

    private static int classFlags(int access) {
        return (access & Opcodes.ACC_INTERFACE) == 0 ? access : (access & ~Opcodes.ACC_SUPER) | Opcodes.ACC_ABSTRACT;
    }

    private static void clean(MethodNode method) {
        if ((method.access & Opcodes.ACC_ABSTRACT) != 0) {
            method.access &= ~NOT_ABSTRACT;
        }
        if (method.name.equals(Names.CLINIT)) {
            method.access = Opcodes.ACC_STATIC;
        }
        if (method.localVariables != null) {
            Set<String> seen = new HashSet<>();
            method.localVariables.removeIf(variable -> !seen.add(variable.name + ' ' + variable.index + ' '
                    + method.instructions.indexOf(variable.start) + ' ' + method.instructions.indexOf(variable.end)));
        }
    }
}
