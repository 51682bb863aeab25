package dev.detsim.agent.rewrite;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts the race detector's hooks into the class that the JDK generates for a method reference in checked code. The frames of that class are
 * hidden, so the hooks change neither stack traces nor the messages of exceptions.
 */
final class ReferenceRaceHooks {
    private static final String LINKER = "java.lang.invoke.MethodHandleNatives";

    private ReferenceRaceHooks() {
    }

    /** Inserts the hooks into a forwarding method, and returns whether there are any. Call it while the JVM links the reference. */
    static boolean insert(MethodNode method) {
        StackTraceElement reference = linkedFrame();
        if (reference == null) {
            return false;
        }
        var host = new ClassNode();
        host.name = reference.getClassName().replace('.', '/');
        String place = reference.getClassName() + '.' + reference.getMethodName() + '(' + reference.getFileName() + ':'
                + Math.max(0, reference.getLineNumber()) + ')';
        var code = new HookCode(method);
        AbstractInsnNode[] instructions = method.instructions.toArray();
        new OrderHooks(host, method, code,
                captured -> new DeclaredField(captured.owner, captured.name, Opcodes.ACC_FINAL),
                RaceHooks.Watched.ALL).insert(instructions);
        for (AbstractInsnNode i : instructions) {
            if (i instanceof MethodInsnNode call && !call.name.equals("<init>") && !call.owner.equals(host.name)) {
                RaceHooks.beforeCurrentThread(code, call);
                MemoryHooks.insertCall(code, call, place, false);
            }
        }
        return code.isChanged();
    }

    /** Returns the frame whose {@code invokedynamic} instruction is being linked, or null. Each such instruction gets its own class. */
    private static @Nullable StackTraceElement linkedFrame() {
        List<StackTraceElement> frames = List.of(new Throwable().getStackTrace());
        for (int i = 0; i + 1 < frames.size(); i++) {
            if (frames.get(i).getClassName().equals(LINKER) && frames.get(i).getMethodName().equals("linkCallSite")) {
                return frames.get(i + 1);
            }
        }
        return null;
    }
}
