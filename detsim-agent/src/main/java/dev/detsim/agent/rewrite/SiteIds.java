package dev.detsim.agent.rewrite;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Numbers the scheduling points of one method. A site's id depends only on the method, the operation and how many such operations
 * precede it in that method. It is therefore the same in every JVM, and survives most changes to other code.
 */
public final class SiteIds {
    private final ClassSites sites;
    private final String method;
    private final int formerMethod;
    private final int origin;
    private final Map<String, Integer> earlier = new HashMap<>();
    private final Set<Integer> ids = new HashSet<>();

    SiteIds(ClassSites sites, String method, int formerMethod, AccessLevel level) {
        this.sites = sites;
        this.method = method;
        this.formerMethod = formerMethod;
        origin = level == AccessLevel.LIBRARY ? DetsimAccessPoints.IN_LIBRARY : 0;
    }

    /** Returns the id of a new site before the instruction {@code access}. */
    public int next(AbstractInsnNode access) {
        return add(operation(access), access);
    }

    /** Returns the id of a new site for an object that a call hands to JDK code. The call may have a site of its own, too. */
    int passedTo(MethodInsnNode call) {
        return add("pass " + callee(call), call);
    }

    private int add(String operation, AbstractInsnNode access) {
        int id = sites.add(method, operation, formerId(access)) | origin;
        ids.add(id);
        return id;
    }

    /** Returns whether a number is the id of one of the method's sites. */
    public boolean contains(int id) {
        return ids.contains(id);
    }

    private static String operation(AbstractInsnNode access) {
        int opcode = access.getOpcode();
        return switch (access) {
            case FieldInsnNode field -> (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC ? "read " : "write ")
                    + ClassSites.word(field.name);
            case MethodInsnNode call -> "call " + callee(call);
            default ->
                opcode == Opcodes.MONITORENTER ? "synchronize" : opcode <= Opcodes.SALOAD ? "read []" : "write []";
        };
    }

    private static String callee(MethodInsnNode call) {
        return ClassSites.word(ClassSites.simpleName(call.owner) + '.' + call.name);
    }

    /** Returns the number that the site had before sites had names. Saved plans still refer to it, so the formula must not change. */
    private int formerId(AbstractInsnNode access) {
        String member = switch (access) {
            case FieldInsnNode field -> field.getOpcode() + field.name;
            case MethodInsnNode call -> call.name;
            default -> Integer.toString(access.getOpcode());
        };
        int id = mix(mix(mix(formerMethod) + member.hashCode()) + earlier.merge(member, 1, Integer::sum));
        return id & ~DetsimAccessPoints.IN_LIBRARY | origin;
    }

    private static int mix(int value) {
        int product = value * 0x9E3779B1;
        return product ^ product >>> 15;
    }
}
