package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.DeclaredField;
import dev.detsim.agent.rewrite.PollingLoops;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The class that is being rewritten, and the code with which it asks for holders. */
record Site(ClassNode node, ClassModel model, Facts facts) implements PollingLoops.Members {
    /** Interfaces have static methods, and can be asked for them, since then. */
    private static final int INTERFACE_METHODS = Opcodes.V1_8;
    private static final int FRAMES = Opcodes.V1_6;

    /** A class by its name here: this one is the class that is being rewritten, even if the loader would find another. */
    @Nullable
    ClassModel classOf(String name) {
        return name.equals(model.name) ? model : facts.classes().get(name);
    }

    /** The modifiers of the field that an instruction means, perhaps in a holder; 0 if its class cannot be found. */
    @Override
    public int modifiers(FieldInsnNode instruction) {
        return declaration(instruction).access();
    }

    /** Returns the field that an instruction means, perhaps in a holder. */
    DeclaredField declaration(FieldInsnNode instruction) {
        FieldKey key = FieldKey.of(instruction);
        ClassModel owner = classOf(Names.held(instruction.owner));
        for (ClassModel m = owner; m != null; m = facts.classes().superOf(m)) {
            for (FieldNode field : m.instanceFields) {
                if (FieldKey.of(field).equals(key)) {
                    return new DeclaredField(m.name, instruction.name, field.access);
                }
            }
        }
        ClassModel declaring = owner == null ? null : facts.classes().declaring(owner, key);
        return declaring == null ? new DeclaredField(instruction.owner, instruction.name, 0)
                : new DeclaredField(declaring.name, instruction.name, declaring.statics.get(key).access);
    }

    @Override
    public @Nullable MethodNode methodBeside(FieldInsnNode field, MethodInsnNode call) {
        ClassModel owner = Names.held(field.owner).equals(call.owner) ? facts.classes().get(call.owner) : null;
        return owner == null || !owner.concreteMethods.contains(call.name + call.desc) ? null
                : facts.classes().declared(owner, new FieldKey(call.name, call.desc)).orElse(null);
    }

    int major() {
        return node.version & 0xffff;
    }

    boolean hasFrames() {
        return major() >= FRAMES;
    }

    boolean isInterface() {
        return (node.access & Opcodes.ACC_INTERFACE) != 0;
    }

    /** Code that leaves the holder of a class, initialised, on the stack; {@code owner} is the name that this class may use. */
    InsnList load(String owner, ClassModel declaring) {
        InsnList code = new InsnList();
        if (declaring.isInterface() && major() < INTERFACE_METHODS) {
            // The class literal loads the interface, which defines its holder.
            code.add(new LdcInsnNode(Type.getObjectType(declaring.name)));
            code.add(new InsnNode(Opcodes.POP));
            code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, Names.holder(declaring.name), Names.HOLDER_GET,
                    Names.getter(declaring.name), false));
        } else {
            String named = declaring.isInterface() ? declaring.name : owner;
            code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, named, Names.GET, Names.getter(declaring.name),
                    declaring.isInterface()));
        }
        return code;
    }

    /**
     * Code that initialises a class and leaves the stack as it was. There is none if that runs nothing.
     */
    InsnList initialize(String owner, ClassModel declaring) {
        if (facts.classes().isSilent(declaring)) {
            return new InsnList();
        }
        InsnList code = load(owner, declaring);
        code.add(new InsnNode(Opcodes.POP));
        return code;
    }
}
