package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Moves accesses to static fields out of methods that would become too large. Each field gets a getter and a setter, which are rewritten
 * in full. A call of one takes three bytes, like the instruction that it replaces.
 */
final class OutlinedAccesses {
    private static final String PREFIX = "$access";
    private final Site site;
    private final Map<String, Optional<MethodNode>> known = new TreeMap<>();
    private final List<MethodNode> methods = new ArrayList<>();

    OutlinedAccesses(Site site) {
        this.site = site;
    }

    /** Replaces an access by a call, unless no rewriting adds code to it. Returns whether it did. */
    boolean replace(MethodNode caller, FieldInsnNode access) {
        String key = access.getOpcode() + " " + access.owner + '.' + access.name + ':' + access.desc;
        Optional<MethodNode> target = known.computeIfAbsent(key, _ -> outline(access));
        target.ifPresent(method -> caller.instructions.set(access, new MethodInsnNode(Opcodes.INVOKESTATIC,
                site.node().name, method.name, method.desc, site.isInterface())));
        return target.isPresent();
    }

    /** Returns the getters and setters, which are not yet in the class. */
    List<MethodNode> methods() {
        return methods;
    }

    /** The table adds code to reads of some fields of the JDK, such as {@code System.out}. */
    private Optional<MethodNode> outline(FieldInsnNode access) {
        MethodNode method = accessor(access);
        boolean grows = new Accesses(site, method).rewritePlainly()
                || access.getOpcode() == Opcodes.GETSTATIC && PureMembers.isJdk(access.owner);
        if (grows) {
            methods.add(method);
        }
        return grows ? Optional.of(method) : Optional.empty();
    }

    private MethodNode accessor(FieldInsnNode access) {
        boolean reads = access.getOpcode() == Opcodes.GETSTATIC;
        Type type = Type.getType(access.desc);
        MethodNode method = new MethodNode(Opcodes.ASM9,
                Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, PREFIX + methods.size(),
                reads ? "()" + access.desc : "(" + access.desc + ")V", null, null);
        if (!reads) {
            method.instructions.add(new VarInsnNode(type.getOpcode(Opcodes.ILOAD), 0));
            method.maxLocals = type.getSize();
        }
        method.instructions.add(new FieldInsnNode(access.getOpcode(), access.owner, access.name, access.desc));
        method.instructions.add(new InsnNode(reads ? type.getOpcode(Opcodes.IRETURN) : Opcodes.RETURN));
        return method;
    }
}
