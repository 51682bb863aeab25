package dev.detsim.agent.rewrite;

import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Numbers the scheduling points of one method. A site's number depends only on the method, the accessed member and how many such accesses
 * precede it in that method. It is therefore the same in every JVM, and survives most changes to other code.
 */
public final class SiteIds {
    private final int method;
    private final int origin;
    private final Map<String, Integer> earlier = new HashMap<>();

    /** Creates the numbering for a method of the class {@code owner}. */
    public SiteIds(String owner, MethodNode method, AccessLevel level) {
        this.method = (owner + '.' + method.name + method.desc).hashCode();
        origin = level == AccessLevel.LIBRARY ? DetsimAccessPoints.IN_LIBRARY : 0;
    }

    /** Returns the number of a new site before the instruction {@code access}. */
    public int next(AbstractInsnNode access) {
        String member = switch (access) {
            case FieldInsnNode field -> field.getOpcode() + field.name;
            case MethodInsnNode call -> call.name;
            default -> Integer.toString(access.getOpcode());
        };
        int id = mix(mix(mix(method) + member.hashCode()) + earlier.merge(member, 1, Integer::sum));
        return id & ~DetsimAccessPoints.IN_LIBRARY | origin;
    }

    private static int mix(int value) {
        int product = value * 0x9E3779B1;
        return product ^ product >>> 15;
    }
}
