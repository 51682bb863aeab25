package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Replaces locks on objects that processes share, class objects and constants, by locks of the process. The replacement
 * is made once, before the compiler's copy for the exit: if entry and exit each made their own, the JIT would refuse
 * the method.
 */
final class Monitors {
    private static final String OBJECT = "java/lang/Object";
    /** Types that a class object or a constant may be seen as. */
    private static final Set<String> SHARED_AS = Set.of(OBJECT, "java/lang/Class", "java/lang/String",
            "java/lang/Integer", "java/lang/Long", "java/lang/Boolean", "java/lang/Character", "java/lang/Short",
            "java/lang/Byte", "java/lang/Number", "java/lang/Comparable", "java/lang/CharSequence",
            "java/io/Serializable", "java/lang/reflect/Type", "java/lang/reflect/GenericDeclaration",
            "java/lang/reflect/AnnotatedElement", "java/lang/constant/Constable");
    private static final Set<String> WITHOUT_ARGUMENTS = Set.of("notify", "notifyAll", "wait");
    private static final Set<String> THREADS = Set.of("java/lang/Thread", "java/util/concurrent/ForkJoinWorkerThread");
    private final Site site;
    private final MethodNode method;
    private boolean changed;

    Monitors(Site site, MethodNode method) {
        this.site = site;
        this.method = method;
    }

    boolean rewrite() {
        List<AbstractInsnNode> entries = new ArrayList<>();
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i.getOpcode() == Opcodes.MONITORENTER) {
                entries.add(i);
            } else if (i instanceof MethodInsnNode call) {
                rewriteCall(call);
            }
        }
        if (entries.stream().allMatch(this::isLikeJavac)) {
            entries.forEach(this::rewriteEntry);
        } else {
            new MonitorVariables(method).rewrite();
            changed = true;
        }
        return changed;
    }

    /** Returns whether a copy of the lock is kept in a variable that only serves to leave the monitor. */
    private boolean isLikeJavac(AbstractInsnNode enter) {
        if (!(real(enter, false) instanceof VarInsnNode store) || !storesCopy(store)) {
            return false;
        }
        for (AbstractInsnNode i = enter; i != null && !isStore(i, store.var); i = i.getNext()) {
            if (i.getOpcode() == Opcodes.ALOAD && ((VarInsnNode) i).var == store.var
                    && Objects.requireNonNull(real(i, true)).getOpcode() != Opcodes.MONITOREXIT) {
                return false;
            }
        }
        return !site.hasFrames() || typeInFrames(enter, store.var) != null;
    }

    static boolean storesCopy(VarInsnNode store) {
        AbstractInsnNode copy = real(store, false);
        return store.getOpcode() == Opcodes.ASTORE && copy != null && copy.getOpcode() == Opcodes.DUP;
    }

    private void rewriteEntry(AbstractInsnNode enter) {
        AbstractInsnNode store = Objects.requireNonNull(real(enter, false));
        int variable = ((VarInsnNode) store).var;
        if (site.hasFrames()) {
            String type = typeInFrames(enter, variable);
            if (type == null || !SHARED_AS.contains(type)) {
                return;
            }
            widen(enter, variable, type);
        }
        method.instructions.insertBefore(real(store, false), lock());
        changed = true;
    }

    static MethodInsnNode lock() {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Names.LOCKS, "of", "(Ljava/lang/Object;)Ljava/lang/Object;",
                false);
    }

    static @Nullable AbstractInsnNode real(AbstractInsnNode from, boolean forward) {
        AbstractInsnNode i = from;
        do {
            i = forward ? i.getNext() : i.getPrevious();
        } while (i != null && i.getOpcode() < 0);
        return i;
    }

    /** The handler that leaves the monitor has a frame, which says what the variable with the lock is. */
    private static @Nullable String typeInFrames(AbstractInsnNode enter, int variable) {
        for (AbstractInsnNode i = enter; i != null && !isStore(i, variable); i = i.getNext()) {
            if (i instanceof FrameNode frame) {
                int position = Locals.position(frame.local, variable);
                if (position >= 0 && frame.local.get(position) instanceof String type) {
                    return type;
                }
            }
        }
        return null;
    }

    private static boolean isStore(AbstractInsnNode i, int variable) {
        return i.getOpcode() == Opcodes.ASTORE && ((VarInsnNode) i).var == variable;
    }

    private static void widen(AbstractInsnNode enter, int variable, String type) {
        for (AbstractInsnNode i = enter; i != null && !isStore(i, variable); i = i.getNext()) {
            if (i instanceof FrameNode frame) {
                int position = Locals.position(frame.local, variable);
                if (position >= 0 && type.equals(frame.local.get(position))) {
                    frame.local.set(position, OBJECT);
                }
            }
        }
    }

    /**
     * A compiler may name any class or interface as the owner of a final method of Object. A call by {@code super} stays as it is: its
     * receiver is {@code this}, which is neither a class object nor a constant.
     */
    private void rewriteCall(MethodInsnNode call) {
        boolean isVirtual = call.getOpcode() == Opcodes.INVOKEVIRTUAL || call.getOpcode() == Opcodes.INVOKEINTERFACE;
        if (isVirtual && call.desc.equals("()V") && WITHOUT_ARGUMENTS.contains(call.name)) {
            method.instructions.insertBefore(call, lock());
            method.instructions.set(call, new MethodInsnNode(Opcodes.INVOKEVIRTUAL, OBJECT, call.name, "()V", false));
            changed = true;
        } else if (isVirtual && call.name.equals("wait") && (call.desc.equals("(J)V") || call.desc.equals("(JI)V"))) {
            method.instructions.set(call, new MethodInsnNode(Opcodes.INVOKESTATIC, Names.LOCKS, "wait",
                    "(" + Type.getDescriptor(Object.class) + call.desc.substring(1), false));
            changed = true;
        } else if (call.getOpcode() == Opcodes.INVOKESTATIC && call.name.equals("holdsLock")
                && call.desc.equals("(Ljava/lang/Object;)Z") && isThread(call.owner)) {
            method.instructions.insertBefore(call, lock());
            changed = true;
        }
    }

    private boolean isThread(String type) {
        ClassModel model = site.classOf(type);
        return model == null ? THREADS.contains(type) : model.superName != null && isThread(model.superName);
    }
}
