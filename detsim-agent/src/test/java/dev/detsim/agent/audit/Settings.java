package dev.detsim.agent.audit;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Which methods of the JDK read a property, a variable of the environment, a security property or a clock. */
final class Settings {
    private static final Set<String> READERS = Set.of("java/lang/System.getProperty", "java/lang/System.getProperties",
            "java/lang/System.getenv", "java/lang/Boolean.getBoolean", "java/lang/Integer.getInteger",
            "java/lang/Long.getLong", "java/security/Security.getProperty", "java/lang/System.currentTimeMillis",
            "java/lang/System.nanoTime");
    /** What these read concerns messages, or the JVM itself. */
    private static final Set<String> DEAF =
            Set.of("java/lang/invoke/", "java/lang/ClassLoader", "jdk/internal/logger/", "sun/util/logging/");
    /** How many calls lead to the reader at most. */
    private static final int DEPTH = 5;

    /** Fields that have been set by what was read. */
    private final Set<String> kept;
    private final Map<String, MethodNode> methods = new HashMap<>();
    private final Map<String, String> superclasses = new HashMap<>();
    private final Map<String, Boolean> known = new HashMap<>();

    /** {@code kept} are static fields, as {@code owner.name}, that hold a setting: to read one is to read that. */
    Settings(Set<String> kept) {
        this.kept = kept;
    }

    void add(ClassNode type) {
        superclasses.put(type.name, type.superName);
        type.methods.forEach(method -> methods.put(type.name + '.' + method.name + method.desc, method));
    }

    boolean areReadBy(AbstractInsnNode instruction) {
        return areReadBy(instruction, DEPTH);
    }

    private boolean areReadBy(AbstractInsnNode instruction, int depth) {
        return switch (instruction) {
            case MethodInsnNode call -> areReadBy(call, depth);
            case FieldInsnNode field ->
                field.getOpcode() == Opcodes.GETSTATIC && kept.contains(field.owner + '.' + field.name);
            default -> false;
        };
    }

    private boolean areReadBy(MethodInsnNode call, int depth) {
        if (READERS.contains(call.owner + '.' + call.name)) {
            return true;
        }
        if (depth == 0 || DEAF.stream().anyMatch(call.owner::startsWith)) {
            return false;
        }
        for (String owner = call.owner; owner != null; owner = superclasses.get(owner)) {
            String name = owner + '.' + call.name + call.desc;
            MethodNode method = methods.get(name);
            if (method != null) {
                boolean isKnownTarget =
                        call.getOpcode() != Opcodes.INVOKEVIRTUAL || (method.access & Opcodes.ACC_PRIVATE) != 0;
                return isKnownTarget && areReadIn(name, depth);
            }
        }
        return false;
    }

    private boolean areReadIn(String method, int depth) {
        String key = depth + method;
        Boolean answer = known.putIfAbsent(key, false);
        if (answer == null) {
            MethodNode code = methods.get(method);
            answer = code != null && code.instructions.size() > 0 && read(code, depth);
            known.put(key, answer);
        }
        return answer;
    }

    private boolean read(MethodNode code, int depth) {
        for (AbstractInsnNode instruction : code.instructions) {
            if (areReadBy(instruction, depth - 1)) {
                return true;
            }
        }
        return false;
    }
}
