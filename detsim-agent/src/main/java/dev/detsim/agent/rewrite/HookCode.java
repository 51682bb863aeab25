package dev.detsim.agent.rewrite;

import java.util.function.Supplier;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Puts calls of hooks before instructions, with the object that these work on, and leaves the stack as it was. A temporary variable is
 * cleared after its last use, because the interpreter would keep its object reachable until the method returns.
 */
final class HookCode {
    /** The instructions that copy an object to the top of the stack, by the number of slots above it. */
    private static final int[][] COPY_FROM_DEPTH =
            {{Opcodes.DUP}, {Opcodes.DUP2, Opcodes.POP}, {Opcodes.DUP2_X1, Opcodes.POP2, Opcodes.DUP_X2}};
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
        AbstractInsnNode entered = MonitorRegions.coverFromEntry(method, enter);
        method.instructions.insert(entered, hook);
        method.instructions.insert(entered, take(object, method.maxLocals));
    }

    /** Calls a hook with a monitor that is being left: before the exit, or directly after it in the handler of a synchronized block. */
    void atExit(AbstractInsnNode exit, MethodInsnNode hook) {
        AbstractInsnNode next = MonitorRegions.afterExitByThrow(method, exit);
        before(exit, new InsnNode(Opcodes.DUP));
        before(next == null ? exit : next, hook);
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

    /** Inserts code before each return instruction. */
    void beforeReturns(Supplier<AbstractInsnNode[]> code) {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i.getOpcode() >= Opcodes.IRETURN && i.getOpcode() <= Opcodes.RETURN) {
                before(i, code.get());
            }
        }
    }

    /** Inserts code at the start of the method and, as in a {@code finally} block, at its ends. That code may use {@code this}. */
    void wrap(ClassNode type, AbstractInsnNode[] enter, Supplier<AbstractInsnNode[]> exit) {
        wrap(type, enter, exit, (method.access & Opcodes.ACC_STATIC) == 0);
    }

    /**
     * Code that does not use {@code this} can also wrap handlers whose frames have no variables. In a constructor, the start is after the
     * call of the other constructor, which no such handler may cover.
     */
    void wrap(ClassNode type, AbstractInsnNode[] enter, Supplier<AbstractInsnNode[]> exit, boolean usesThis) {
        beforeReturns(exit);
        LabelNode begin = new LabelNode();
        LabelNode handler = new LabelNode();
        AbstractInsnNode[] instructions = method.instructions.toArray();
        AbstractInsnNode start = instructions[method.name.equals("<init>") ? Constructors.afterSuper(instructions) : 0];
        before(start, enter);
        before(start, begin);
        method.instructions.add(handler);
        if ((type.version & 0xffff) >= Opcodes.V1_6) {
            Object[] locals = usesThis ? new Object[] {type.name} : new Object[0];
            method.instructions.add(
                    new FrameNode(Opcodes.F_NEW, locals.length, locals, 1, new Object[] {"java/lang/Throwable"}));
        }
        method.instructions.add(new InsnNode(Opcodes.ATHROW));
        before(method.instructions.getLast(), exit.get());
        method.tryCatchBlocks.add(new TryCatchBlockNode(begin, handler, handler, null));
    }

    /** Calls a hook before a call, with its receiver or null, and passes the result to another hook after the call. */
    void around(MethodInsnNode call, MethodInsnNode enter, String place, MethodInsnNode exit) {
        // The variables up to this one can hold the arguments, and what afterCall keeps.
        int variable = method.maxLocals + slots(call, Integer.MAX_VALUE) + 2;
        VarInsnNode store = new VarInsnNode(Opcodes.ASTORE, variable);
        if (call.getOpcode() == Opcodes.INVOKESTATIC || call.name.equals("<init>")) {
            before(call, new InsnNode(Opcodes.ACONST_NULL), new LdcInsnNode(place), enter);
        } else {
            underArguments(call, false, enter, place);
        }
        method.instructions.insert(enter, store);
        after(call, new VarInsnNode(Opcodes.ALOAD, variable), exit);
    }

    /** Returns the instruction that loads an argument within {@link #withStoredArguments}. */
    VarInsnNode argument(MethodInsnNode call, int index) {
        return new VarInsnNode(Type.getArgumentTypes(call.desc)[index].getOpcode(Opcodes.ILOAD),
                method.maxLocals + slots(call, index));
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
        restore(write, value);
    }

    /** The object is the first argument of a call, or what lies below the arguments. */
    void underArguments(MethodInsnNode call, boolean isFirst, AbstractInsnNode hook, Object... constants) {
        int above = slots(call, Integer.MAX_VALUE) - (isFirst ? 1 : 0);
        if (above < COPY_FROM_DEPTH.length) {
            for (int opcode : COPY_FROM_DEPTH[above]) {
                before(call, new InsnNode(opcode));
            }
            call(call, hook, constants);
        } else {
            withStoredArguments(call, isFirst, () -> call(call, hook, constants));
        }
    }

    /** Calls a hook with the argument of a call that has this index, from 0. */
    void withArgument(MethodInsnNode call, int index, MethodInsnNode hook, Object... constants) {
        if (index == 0) {
            underArguments(call, true, hook, constants);
        } else {
            withOperand(call, new VarInsnNode(Opcodes.ALOAD, method.maxLocals + slots(call, index)),
                    () -> call(call, hook, constants));
        }
    }

    /** Inserts code that finds the object of a call on the stack, and the arguments in the variables after those of the method. */
    void withStoredArguments(MethodInsnNode call, boolean isFirst, Runnable insertsCode) {
        withOperand(call, isFirst ? new VarInsnNode(Opcodes.ALOAD, method.maxLocals) : new InsnNode(Opcodes.DUP),
                insertsCode);
    }

    /** Keeps the arguments in variables while {@code operand} pushes the object that the inserted code takes. */
    private void withOperand(MethodInsnNode call, AbstractInsnNode operand, Runnable insertsCode) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        InsnList load = new InsnList();
        int variable = method.maxLocals;
        for (Type argument : arguments) {
            load.add(take(argument, variable));
            variable += argument.getSize();
        }
        for (int i = arguments.length - 1; i >= 0; i--) {
            variable -= arguments[i].getSize();
            before(call, new VarInsnNode(arguments[i].getOpcode(Opcodes.ISTORE), variable));
        }
        before(call, operand);
        insertsCode.run();
        method.instructions.insertBefore(call, load);
    }

    /** Returns the number of slots that the first {@code count} arguments of a call occupy. */
    private static int slots(MethodInsnNode call, int count) {
        Type[] arguments = Type.getArgumentTypes(call.desc);
        int slots = 0;
        for (int i = 0; i < Math.min(count, arguments.length); i++) {
            slots += arguments[i].getSize();
        }
        return slots;
    }

    /** Behind a call, with the object that it worked on: its first argument, or what lay below the arguments. */
    void afterCall(MethodInsnNode call, boolean isFirst, MethodInsnNode hook, String place) {
        after(call, new LdcInsnNode(place), hook);
        method.instructions.insert(call, kept(call, isFirst));
    }

    /**
     * Behind a call of a handle for fields, with whether it has written, the handle, and the object whose field that is, which is the first
     * argument.
     */
    void afterUpdate(MethodInsnNode call, boolean mayFail, MethodInsnNode hook, String place) {
        afterCall(call, true, hook, place);
        method.instructions.insert(call, kept(call, false));
        after(call, new InsnNode(mayFail ? Opcodes.DUP : Opcodes.ICONST_1));
    }

    /** Keeps the object of a call in a variable behind its arguments, and returns what loads it. */
    private InsnList kept(MethodInsnNode call, boolean isFirst) {
        int variable = method.maxLocals + slots(call, Integer.MAX_VALUE) + (isFirst ? 1 : 0);
        underArguments(call, isFirst, new VarInsnNode(Opcodes.ASTORE, variable));
        return take(Type.getType(Object.class), variable);
    }

    /** Loads the {@linkplain #store stored} value for the last time. */
    void restore(AbstractInsnNode place, Type value) {
        method.instructions.insertBefore(place, take(value, method.maxLocals));
    }

    /** Returns code that loads a variable, and clears it if it holds an object. */
    private static InsnList take(Type value, int variable) {
        InsnList code = new InsnList();
        code.add(new VarInsnNode(value.getOpcode(Opcodes.ILOAD), variable));
        clear(code, value, variable);
        return code;
    }

    /** Clears a variable that holds an object, which would otherwise stay reachable until the method returns. */
    static void clear(InsnList code, Type value, int variable) {
        if (value.getSort() >= Type.ARRAY) {
            code.add(new InsnNode(Opcodes.ACONST_NULL));
            code.add(new VarInsnNode(Opcodes.ASTORE, variable));
        }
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
