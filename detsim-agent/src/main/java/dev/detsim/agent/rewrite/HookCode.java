package dev.detsim.agent.rewrite;

import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Puts calls of hooks before instructions, with the object that these work on, and leaves the stack as it was. */
final class HookCode {
    private final MethodNode method;
    private boolean changed;

    HookCode(MethodNode method) {
        this.method = method;
    }

    /** Whether anything was inserted. */
    boolean isChanged() {
        return changed;
    }

    void before(AbstractInsnNode place, AbstractInsnNode... code) {
        for (AbstractInsnNode i : code) {
            method.instructions.insertBefore(place, i);
        }
        changed = true;
    }

    /**
     * Once a monitor is entered. Its object waits in a variable: what lies on the stack below the operand of the instruction is forgotten by the
     * collector while a virtual thread is blocked there.
     */
    void afterEntry(AbstractInsnNode enter, MethodInsnNode hook) {
        Type object = Type.getType(Object.class);
        before(enter, new InsnNode(Opcodes.DUP), store(object));
        method.instructions.insert(enter, hook);
        method.instructions.insert(enter, load(object));
    }

    void after(AbstractInsnNode place, AbstractInsnNode... code) {
        for (int i = code.length - 1; i >= 0; i--) {
            method.instructions.insert(place, code[i]);
        }
        changed = true;
    }

    void first(AbstractInsnNode... code) {
        InsnList list = new InsnList();
        for (AbstractInsnNode i : code) {
            list.add(i);
        }
        method.instructions.insert(list);
        changed = true;
    }

    /** The object is on top. */
    void onTop(AbstractInsnNode place, MethodInsnNode hook, Object... constants) {
        before(place, new InsnNode(Opcodes.DUP));
        call(place, hook, constants);
    }

    /** The object lies below the value that is going to be written. */
    void underValue(FieldInsnNode write, MethodInsnNode hook, Object... constants) {
        underValue(write, () -> call(write, hook, constants));
    }

    /** The same for any code that takes the object from the top. */
    void underValue(FieldInsnNode write, Runnable insertsCode) {
        Type value = Type.getType(write.desc);
        if (value.getSize() == 1) {
            before(write, new InsnNode(Opcodes.DUP2), new InsnNode(Opcodes.POP));
            insertsCode.run();
        } else {
            before(write, store(value), new InsnNode(Opcodes.DUP));
            insertsCode.run();
            before(write, load(value));
        }
    }

    /** The same, and the hook gets the value, too: a number as a long. */
    void withValue(FieldInsnNode write, MethodInsnNode hook, Object... constants) {
        Type value = Type.getType(write.desc);
        before(write, store(value), new InsnNode(Opcodes.DUP), load(value));
        if (value.getSort() != Type.LONG && value.getSort() < Type.ARRAY) {
            before(write, new InsnNode(Opcodes.I2L));
        }
        call(write, hook, constants);
        before(write, load(value));
    }

    /** The object is the first argument of a call, or what lies below the arguments. */
    void underArguments(MethodInsnNode call, boolean isFirst, AbstractInsnNode hook, Object... constants) {
        withOperand(call, isFirst ? new VarInsnNode(Opcodes.ALOAD, method.maxLocals) : new InsnNode(Opcodes.DUP), hook,
                constants);
    }

    /** Calls a hook with the argument of a call that has this index, from 0. */
    void withArgument(MethodInsnNode call, int index, MethodInsnNode hook, Object... constants) {
        int offset = Stream.of(Type.getArgumentTypes(call.desc)).limit(index).mapToInt(Type::getSize).sum();
        withOperand(call, new VarInsnNode(Opcodes.ALOAD, method.maxLocals + offset), hook, constants);
    }

    /** Keeps the arguments in variables while {@code operand} pushes the object that the hook takes. */
    private void withOperand(MethodInsnNode call, AbstractInsnNode operand, AbstractInsnNode hook,
            Object... constants) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        InsnList load = new InsnList();
        int variable = method.maxLocals;
        for (Type argument : arguments) {
            load.add(new VarInsnNode(argument.getOpcode(Opcodes.ILOAD), variable));
            variable += argument.getSize();
        }
        for (int i = arguments.length - 1; i >= 0; i--) {
            variable -= arguments[i].getSize();
            before(call, new VarInsnNode(arguments[i].getOpcode(Opcodes.ISTORE), variable));
        }
        before(call, operand);
        call(call, hook, constants);
        method.instructions.insertBefore(call, load);
    }

    /** Behind a call, with the object that it worked on: its first argument, or what lay below the arguments. */
    void afterCall(MethodInsnNode call, boolean isFirst, MethodInsnNode hook, String place) {
        after(call, kept(call, isFirst), new LdcInsnNode(place), hook);
    }

    /**
     * Behind a call of a handle for fields, with whether it has written, the handle, and the object whose field that is, which is the first
     * argument.
     */
    void afterUpdate(MethodInsnNode call, boolean mayFail, MethodInsnNode hook, String place) {
        after(call, new InsnNode(mayFail ? Opcodes.DUP : Opcodes.ICONST_1), kept(call, false),
                new VarInsnNode(Opcodes.ALOAD, method.maxLocals), new LdcInsnNode(place), hook);
    }

    /** Keeps the object of a call in the variable behind its arguments, and returns what loads it. */
    private VarInsnNode kept(MethodInsnNode call, boolean isFirst) {
        int variable = method.maxLocals;
        for (Type argument : Type.getArgumentTypes(call.desc)) {
            variable += argument.getSize();
        }
        underArguments(call, isFirst, new VarInsnNode(Opcodes.ASTORE, variable));
        return new VarInsnNode(Opcodes.ALOAD, variable);
    }

    private void call(AbstractInsnNode place, AbstractInsnNode hook, Object... constants) {
        for (Object constant : constants) {
            before(place, new LdcInsnNode(constant));
        }
        before(place, hook);
    }

    VarInsnNode store(Type value) {
        return new VarInsnNode(value.getOpcode(Opcodes.ISTORE), method.maxLocals);
    }

    VarInsnNode load(Type value) {
        return new VarInsnNode(value.getOpcode(Opcodes.ILOAD), method.maxLocals);
    }
}
