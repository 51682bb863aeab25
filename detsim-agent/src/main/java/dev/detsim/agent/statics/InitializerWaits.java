package dev.detsim.agent.statics;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Makes a class's own code wait while another thread initializes the class (JVMS 5.5, step 2). Such code can run early if the initializer hands a
 * lambda or an instance to that thread. It never starts the initialization, because a lambda of a test may run in a process that has no use
 * for the class's static fields.
 *
 * <p>The waits are inserted after the scheduling points, so that they affect neither the analysis of loops nor the count of a thread's work.
 */
final class InitializerWaits {
    private final Site site;

    InitializerWaits(Site site) {
        this.site = site;
    }

    /** Inserts a wait at the start of a static method or constructor that does not initialize its class. */
    void insertAtStart(MethodNode method) {
        if (hasInitializer(site.model())) {
            method.instructions.insert(waitFor(site.model()));
        }
    }

    /** Inserts a wait before each read of a shared static field of the class or a superclass. Returns whether the method has changed. */
    boolean insertAtSharedFields(MethodNode instanceMethod) {
        boolean changed = false;
        for (AbstractInsnNode i : instanceMethod.instructions.toArray()) {
            if (i.getOpcode() == Opcodes.GETSTATIC && i instanceof FieldInsnNode field
                    && !Names.isHolder(field.owner)) {
                ClassModel owner = site.classOf(field.owner);
                FieldKey key = FieldKey.of(field);
                ClassModel declaring = owner == null ? null : site.facts().classes().declaring(owner, key);
                if (declaring != null && !declaring.isConstant(key)
                        && site.facts().classes().extendsClass(site.model(), declaring) && hasInitializer(declaring)) {
                    instanceMethod.instructions.insertBefore(field, waitFor(declaring));
                    changed = true;
                }
            }
        }
        return changed;
    }

    private boolean hasInitializer(ClassModel type) {
        return site.facts().needsInitialization(type) && !site.facts().classes().isSilent(type);
    }

    private static InsnList waitFor(ClassModel type) {
        InsnList code = new InsnList();
        code.add(new FieldInsnNode(Opcodes.GETSTATIC, Names.holder(type.name), Names.INDEX, "I"));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Names.RUNTIME, "await", "(I)V", false));
        return code;
    }
}
