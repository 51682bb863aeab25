package dev.detsim.agent.rewrite;

import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts scheduling points before the accesses of a method that other threads can see. Before, not after: one place serves
 * both, and a thread that is killed there holds no monitor for which it has no handler yet.
 */
public final class AccessPoints {
    static final String HOOKS = "java/lang/DetsimAccessPoints";
    private static final String SHARED = "access";
    private final MethodNode method;
    private final ToIntFunction<FieldInsnNode> modifiers;
    private final PlainMemory memory;
    private final HookCode code;
    private final SiteIds sites;

    /**
     * The points of a method; {@code modifiers} tells those of the field that an instruction means, 0 if it is unknown, and
     * {@code isProbe} what was put there to measure coverage.
     */
    public AccessPoints(MethodNode method, AccessLevel level, SiteIds sites, ToIntFunction<FieldInsnNode> modifiers,
            Predicate<AbstractInsnNode> isProbe) {
        this.method = method;
        this.sites = sites;
        this.modifiers = modifiers;
        memory = new PlainMemory(method, level, isProbe);
        code = new HookCode(method);
    }

    /** Inserts them; true if there are any. */
    public boolean insert() {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof MethodInsnNode call) {
                insertBefore(call);
            } else if (i instanceof FieldInsnNode field) {
                insertBefore(field, modifiers.applyAsInt(field));
            } else if (i.getOpcode() == Opcodes.MONITORENTER) {
                access(i, SHARED);
            } else if (memory.hasElement(i)) {
                access(i, memory.access());
            }
        }
        return code.isChanged();
    }

    private void insertBefore(FieldInsnNode field, int known) {
        if ((known & Opcodes.ACC_VOLATILE) != 0) {
            access(field, SHARED);
        } else if (memory.has(field, known)) {
            access(field, memory.access());
        }
    }

    private void insertBefore(MethodInsnNode call) {
        switch (SharedCalls.PRODUCT.when(call.owner, call.name)) {
            case ALWAYS -> {
                if (memory.hasPoints() && hasPointsInside(call.owner)) {
                    passReceiver(call, sites.passedTo(call));
                }
                access(call, SHARED);
            }
            case SHARED -> {
                if (memory.isLookedAtAlways()) {
                    passReceiver(call, 0);
                }
                insertBefore(call, memory.call());
            }
            case MEMORY -> {
                if (memory.hasPoints()) {
                    insertBefore(call, "plainCall");
                }
            }
            case NEVER -> {
                // nobody else sees it
            }
        }
    }

    /** Returns whether {@code collection.txt} can apply to a call through this type. */
    private static boolean hasPointsInside(String owner) {
        return owner.startsWith("java/util/concurrent/Concurrent") || owner.endsWith("TransferQueue")
                || owner.endsWith("Adder") || owner.endsWith("Accumulator");
    }

    /** The points inside a JDK method apply only to the object that the code has called. */
    private void passReceiver(MethodInsnNode call, int site) {
        if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            code.underArguments(call, false,
                    new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "receiver", "(Ljava/lang/Object;I)V", false), site);
        }
    }

    private void insertBefore(MethodInsnNode call, String hook) {
        if (memory.isLookedAtAlways()) {
            access(call, SHARED);
        } else if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            code.underArguments(call, false,
                    new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, hook, "(Ljava/lang/Object;I)V", false),
                    sites.next(call));
        }
    }

    private void access(AbstractInsnNode place, String hook) {
        code.before(place, new LdcInsnNode(sites.next(place)),
                new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, hook, "(I)V", false));
    }
}
