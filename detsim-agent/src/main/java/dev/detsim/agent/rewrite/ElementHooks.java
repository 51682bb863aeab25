package dev.detsim.agent.rewrite;

import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Tells {@code DetsimRaceCollections} about the calls that access elements of a list or map, and need not change its structure. */
final class ElementHooks {
    private static final String OBJECT = "Ljava/lang/Object;";
    private static final Set<String> SCANS = Set.of("iterator", "descendingIterator", "spliterator", "stream",
            "parallelStream", "forEach", "toArray", "toString", "contains", "containsAll", "containsValue", "indexOf",
            "lastIndexOf", "equals", "hashCode", "clone", "values", "entrySet", "sequencedValues", "sequencedEntrySet");
    private final MethodNode method;
    private final HookCode code;

    ElementHooks(MethodNode method, HookCode code) {
        this.method = method;
        this.code = code;
    }

    /** Inserts the hook for a call on a collection, and returns true; or returns false if the call is of another kind. */
    boolean insert(MethodInsnNode call, String place) {
        if (call.getOpcode() == Opcodes.INVOKESTATIC) {
            return call.name.equals("swap") && insert(call, "swap", "II", place);
        }
        if (SCANS.contains(call.name)) {
            return insert(call, "scan", "", place);
        }
        if (call.desc.startsWith("(I") && call.desc.endsWith(OBJECT)) {
            return (call.name.equals("get") || call.name.equals("set")) && insert(call, call.name + "At", "I", place);
        }
        return call.desc.startsWith("(" + OBJECT) && switch (call.name) {
            case "get", "getOrDefault" -> insert(call, "get", OBJECT, place);
            case "put", "replace", "merge", "compute", "computeIfPresent" -> insert(call, "put", OBJECT, place);
            case "putIfAbsent", "computeIfAbsent" -> insert(call, "putIfAbsent", OBJECT, place);
            default -> false;
        };
    }

    /** The hook takes the collection, then the leading arguments that {@code keys} describes, then the place. */
    private boolean insert(MethodInsnNode call, String name, String keys, String place) {
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        AbstractInsnNode constant = new LdcInsnNode(place);
        code.withStoredArguments(call, isStatic, () -> code.before(call, constant));
        // At that point the arguments are in the variables after those of the method.
        InsnList loads = new InsnList();
        int first = method.maxLocals + (isStatic ? 1 : 0);
        if (keys.equals(OBJECT)) {
            loads.add(new VarInsnNode(Opcodes.ALOAD, first));
        } else {
            for (int i = 0; i < keys.length(); i++) {
                loads.add(new VarInsnNode(Opcodes.ILOAD, first + i));
            }
        }
        method.instructions.insertBefore(constant, loads);
        code.after(constant, new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/DetsimRaceCollections", name,
                "(" + OBJECT + keys + "Ljava/lang/String;)V", false));
        return true;
    }
}
