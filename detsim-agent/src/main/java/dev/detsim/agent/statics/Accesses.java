package dev.detsim.agent.statics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Rewrites accesses to static fields, and the creation of objects, in one method. */
final class Accesses {
    /** From this number of accesses to fields of its own class, a method keeps the holder in a local variable. */
    private static final int WORTH_A_LOCAL = 2;
    private final Site site;
    private final MethodNode method;
    private final Map<LabelNode, LabelNode> relabelled = new HashMap<>();
    private boolean changed;
    /** The variable with the holder of the own class, or -1. */
    private int own = -1;

    Accesses(Site site, MethodNode method) {
        this.site = site;
        this.method = method;
    }

    /** In the part of the initialiser that runs for each process: the holder is its argument. */
    boolean rewriteInitializer() {
        own = 0;
        rewriteAll();
        return changed;
    }

    /** In any other method; {@code initializes} if it asks for the holder of its class anyway. True if it has changed. */
    boolean rewrite(boolean initializes) {
        boolean keepsHolder = mayKeepHolder() && ownAccesses() >= (initializes ? 1 : WORTH_A_LOCAL);
        if (keepsHolder) {
            own = Locals.add(method, Names.holder(site.model().name));
        }
        rewriteAll();
        if (keepsHolder) {
            InsnList first = site.load(site.node().name, site.model());
            first.add(new VarInsnNode(Opcodes.ASTORE, own));
            method.instructions.insert(first);
        }
        return changed;
    }

    /** Rewrites each access in place, without a variable for the holder. Returns whether the method has changed. */
    boolean rewritePlainly() {
        rewriteAll();
        return changed;
    }

    /**
     * Rewrites a method that would become too large. Returns whether it has changed.
     *
     * @param outlined takes the accesses to static fields; null if the class cannot get more methods
     * @param mayGrow  whether classes are still initialised before constructors and native methods that cannot do it themselves
     */
    boolean rewriteCompactly(@Nullable OutlinedAccesses outlined, boolean mayGrow) {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof FieldInsnNode field && isStatic(field)) {
                if (outlined == null || isForAll()) {
                    rewriteField(field);
                } else {
                    changed |= outlined.replace(method, field);
                }
            } else if (mayGrow && i instanceof TypeInsnNode made && made.getOpcode() == Opcodes.NEW
                    && !isInitializedByConstructors(made.desc)) {
                rewriteNew(made);
            } else if (mayGrow && i instanceof MethodInsnNode call && call.getOpcode() == Opcodes.INVOKESTATIC) {
                rewriteCall(call);
            }
        }
        relabelFrames();
        return changed;
    }

    private boolean isInitializedByConstructors(String type) {
        ClassModel model = site.facts().initialized(site.classOf(type));
        return model == null || model.constructors.stream().allMatch(c -> StaticsRewriter.initializes(model, c));
    }

    /** Whether it asks for the holder of its class before all else. */
    boolean begins() {
        return own >= 0;
    }

    /** The constructors of an enum run within the JVM's initialiser, which must not ask for that of the process. */
    private boolean mayKeepHolder() {
        return site.facts().needsInitialization(site.model()) && !method.name.equals(Names.CLINIT)
                && !(site.model().isEnum() && method.name.equals(Names.INIT));
    }

    private int ownAccesses() {
        int accesses = 0;
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof FieldInsnNode f && isStatic(f) && f.owner.equals(site.model().name)
                    && site.model().statics.containsKey(FieldKey.of(f))
                    && !site.facts().isShared(site.model(), FieldKey.of(f))) {
                accesses++;
            }
        }
        return accesses;
    }

    private static boolean isStatic(AbstractInsnNode i) {
        return i.getOpcode() == Opcodes.GETSTATIC || i.getOpcode() == Opcodes.PUTSTATIC;
    }

    private void rewriteAll() {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof FieldInsnNode field && isStatic(field)) {
                rewriteField(field);
            } else if (i instanceof TypeInsnNode made && made.getOpcode() == Opcodes.NEW) {
                rewriteNew(made);
            } else if (i instanceof MethodInsnNode call && call.getOpcode() == Opcodes.INVOKESTATIC) {
                rewriteCall(call);
            }
        }
        if (!relabelled.isEmpty()) {
            relabelFrames();
        }
    }

    private void rewriteField(FieldInsnNode field) {
        ClassModel owner = site.classOf(field.owner);
        if (owner == null) {
            resolveLater(field);
            return;
        }
        FieldKey key = FieldKey.of(field);
        ClassModel declaring = site.facts().classes().declaring(owner, key);
        if (declaring == null) {
            return;
        }
        if (!site.facts().isShared(declaring, key)) {
            replace(field, key, declaring);
        } else if (!declaring.isConstant(key) && mustInitialize(declaring)) {
            insertBefore(field, initialize(field.owner, declaring));
        }
    }

    /**
     * A class whose class file the loader does not show may be one that others load, and have a value in each process. The JVM tells
     * which class it is when the instruction is first run.
     */
    private void resolveLater(FieldInsnNode field) {
        if (!PureMembers.isJdk(field.owner) && site.major() >= Opcodes.V1_7) {
            String descriptor = field.getOpcode() == Opcodes.GETSTATIC ? "()" + field.desc : "(" + field.desc + ")V";
            method.instructions.set(field,
                    new InvokeDynamicInsnNode(field.name, descriptor, Names.RESOLVER, Type.getObjectType(field.owner)));
            changed = true;
        }
    }

    private boolean mustInitialize(@Nullable ClassModel type) {
        return type != null && !isForAll() && site.facts().needsInitialization(type)
                && !site.facts().classes().extendsClass(site.model(), type);
    }

    /** Whether the code runs once for all processes: it must not initialise a class in one of them. */
    private boolean isForAll() {
        return method.name.equals(Names.CLINIT) && !site.model().keptShared;
    }

    private void replace(FieldInsnNode field, FieldKey key, ClassModel declaring) {
        InsnList code = holder(field.owner, declaring);
        boolean read = field.getOpcode() == Opcodes.GETSTATIC;
        if (!read) {
            swap(code, key);
        }
        code.add(new FieldInsnNode(read ? Opcodes.GETFIELD : Opcodes.PUTFIELD, Names.holder(declaring.name),
                field.name, field.desc));
        insertBefore(field, code);
        method.instructions.remove(field);
    }

    private InsnList holder(String owner, ClassModel declaring) {
        if (own < 0 || declaring != site.model()) {
            return isHidden(owner, declaring) ? loadHidden(owner, declaring) : site.load(owner, declaring);
        }
        InsnList code = new InsnList();
        code.add(new VarInsnNode(Opcodes.ALOAD, own));
        return code;
    }

    private InsnList initialize(String owner, ClassModel declaring) {
        if (!isHidden(owner, declaring)) {
            return site.initialize(owner, declaring);
        }
        InsnList code = loadHidden(owner, declaring);
        code.add(new InsnNode(Opcodes.POP));
        return code;
    }

    /** Returns whether a field is inherited from an interface that this class may not be allowed to name. */
    private static boolean isHidden(String owner, ClassModel declaring) {
        return declaring.isInterface() && (declaring.access & Opcodes.ACC_PUBLIC) == 0 && !owner.equals(declaring.name);
    }

    /** The class literal loads the interface, which defines its holder. Holders are public. */
    private static InsnList loadHidden(String owner, ClassModel declaring) {
        InsnList code = new InsnList();
        code.add(new LdcInsnNode(Type.getObjectType(owner)));
        code.add(new InsnNode(Opcodes.POP));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Names.holder(declaring.name), Names.HOLDER_GET,
                Names.getter(declaring.name), false));
        return code;
    }

    /** The holder goes below the value. */
    private static void swap(InsnList code, FieldKey key) {
        if (key.isWide()) {
            code.add(new InsnNode(Opcodes.DUP_X2));
            code.add(new InsnNode(Opcodes.POP));
        } else {
            code.add(new InsnNode(Opcodes.SWAP));
        }
    }

    private void insertBefore(AbstractInsnNode place, InsnList code) {
        method.instructions.insertBefore(place, code);
        changed = true;
    }

    /** Static methods initialise their class themselves, unless they are native. */
    private void rewriteCall(MethodInsnNode call) {
        ClassModel owner = PureMembers.isJdk(call.owner) ? null : site.classOf(call.owner);
        if (owner != null && owner.natives.contains(call.name + call.desc) && mustInitialize(owner)) {
            insertBefore(call, site.initialize(call.owner, owner));
        }
    }

    private void rewriteNew(TypeInsnNode made) {
        if (made.desc.equals(site.model().name)) {
            return;
        }
        ClassModel initialized = site.facts().initialized(site.classOf(made.desc));
        if (initialized != null && mustInitialize(initialized) && !isConstructedAtOnce(made, initialized)) {
            InsnList code = site.initialize(made.desc, initialized);
            LabelNode label = new LabelNode();
            code.add(label);
            relabel(made, label);
            insertBefore(made, code);
        }
    }

    /** Whether nothing happens before the constructor, which initialises its class itself. */
    private static boolean isConstructedAtOnce(TypeInsnNode made, ClassModel initialized) {
        AbstractInsnNode i = made.getNext();
        while (i.getOpcode() < 0 && !(i instanceof FrameNode) || i.getOpcode() == Opcodes.DUP
                || i.getOpcode() >= Opcodes.ACONST_NULL && i.getOpcode() <= Opcodes.SIPUSH
                || i.getOpcode() >= Opcodes.ILOAD && i.getOpcode() <= Opcodes.ALOAD) {
            i = i.getNext();
        }
        return made.desc.equals(initialized.name) && i instanceof MethodInsnNode call && call.name.equals(Names.INIT)
                && initialized.constructors.stream().anyMatch(
                        c -> c.desc.equals(call.desc) && StaticsRewriter.initializes(initialized, c));
    }

    /** Frames name an object that is not yet constructed by the label right before its {@code new}. */
    private void relabel(AbstractInsnNode made, LabelNode label) {
        for (AbstractInsnNode i = made.getPrevious(); i != null && i.getOpcode() < 0; i = i.getPrevious()) {
            if (i instanceof LabelNode old) {
                relabelled.put(old, label);
            }
        }
    }

    private void relabelFrames() {
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof FrameNode frame) {
                relabel(frame.local);
                relabel(frame.stack);
            }
        }
    }

    private void relabel(@Nullable List<Object> types) {
        if (types != null) {
            types.replaceAll(type -> type instanceof LabelNode label ? relabelled.getOrDefault(label, label) : type);
        }
    }
}
