package dev.detsim.agent.rewrite;

import java.lang.DetsimAccessTrace.Kind;
import java.lang.DetsimAccessTrace.Site;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Makes a class report its reads and writes to {@code DetsimAccessTrace}. The hooks change neither results nor scheduling points. */
public final class AccessTraceHooks {
    private static final String HOOKS = "java/lang/DetsimAccessTrace";
    private static final Type OBJECT = Type.getType(Object.class);
    private static final int MOST_ARGUMENTS = 3;
    /** The element types of the array instructions, in the order of their opcodes. */
    private static final List<Type> ELEMENTS = List.of(Type.INT_TYPE, Type.LONG_TYPE, Type.FLOAT_TYPE,
            Type.DOUBLE_TYPE, OBJECT, Type.BYTE_TYPE, Type.CHAR_TYPE, Type.SHORT_TYPE);
    /** The wrapper classes, indexed by {@link Type#getSort}. */
    private static final List<String> WRAPPERS =
            List.of("Void", "Boolean", "Character", "Byte", "Short", "Integer", "Float", "Long", "Double");

    private AccessTraceHooks() {
    }

    /** The stack effect of an instruction: it takes a target unless it is static, then its arguments, and leaves its result. */
    private record Operands(boolean hasTarget, List<Type> arguments, Type result) {
        static Operands of(AbstractInsnNode instruction) {
            int opcode = instruction.getOpcode();
            if (instruction instanceof MethodInsnNode call) {
                return new Operands(true, List.of(Type.getArgumentTypes(call.desc)), Type.getReturnType(call.desc));
            }
            if (instruction instanceof FieldInsnNode field) {
                boolean hasTarget = opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD;
                return opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC
                        ? new Operands(hasTarget, List.of(), Type.getType(field.desc))
                        : new Operands(hasTarget, List.of(Type.getType(field.desc)), Type.VOID_TYPE);
            }
            return opcode >= Opcodes.IASTORE
                    ? new Operands(true, List.of(Type.INT_TYPE, ELEMENTS.get(opcode - Opcodes.IASTORE)), Type.VOID_TYPE)
                    : new Operands(true, List.of(Type.INT_TYPE), ELEMENTS.get(opcode - Opcodes.IALOAD));
        }

        /** Returns the instruction that loads or stores an argument; the target is kept in {@code base}, the arguments after it. */
        VarInsnNode argument(int opcode, int index, int base) {
            int offset = arguments.subList(0, index).stream().mapToInt(Type::getSize).sum();
            return new VarInsnNode(arguments.get(index).getOpcode(opcode), base + 1 + offset);
        }
    }

    /**
     * Returns the class with hooks. A method that would exceed 64 KB gets none, and is reported to {@code gaps}.
     *
     * @param jdkSuperclass returns the nearest JDK class among a class and its superclasses
     */
    public static byte[] insert(byte[] classFile, UnaryOperator<String> jdkSuperclass, Consumer<String> gaps) {
        return Objects.requireNonNullElse(OptionalHooks.insert(classFile,
                (type, method) -> insert(type, method, new AccessSites(type, jdkSuperclass)), gaps), classFile);
    }

    private static boolean insert(ClassNode type, MethodNode method, AccessSites sites) {
        AbstractInsnNode[] instructions = method.instructions.toArray();
        int constructed = method.name.equals("<init>") ? Constructors.afterSuper(instructions) : 0;
        var frame = frame(type, method, -1);
        for (int i = 0; i < instructions.length; i++) {
            if (instructions[i] instanceof LineNumberNode number) {
                frame = frame(type, method, number.line);
            }
            Site site = i < constructed ? null : sites.of(instructions[i], frame);
            if (site != null) {
                insert(method, instructions[i], site);
            }
        }
        return method.instructions.size() > instructions.length;
    }

    private static StackTraceElement frame(ClassNode type, MethodNode method, int line) {
        return new StackTraceElement(type.name.replace('/', '.'), method.name, type.sourceFile, line);
    }

    /** The target stays on the stack, so that the message of a {@code NullPointerException} still names its origin. */
    private static void insert(MethodNode method, AbstractInsnNode instruction, Site site) {
        Operands operands = Operands.of(instruction);
        int base = method.maxLocals;
        int number = DetsimAccessTrace.register(site);
        InsnList before = new InsnList();
        for (int i = operands.arguments.size() - 1; i >= 0; i--) {
            before.add(operands.argument(Opcodes.ISTORE, i, base));
        }
        before.add(new InsnNode(operands.hasTarget ? Opcodes.DUP : Opcodes.ACONST_NULL));
        // The verifier of old class files would load the classes of two targets to merge them, and a holder of statics may not exist yet.
        before.add(new TypeInsnNode(Opcodes.CHECKCAST, OBJECT.getInternalName()));
        before.add(new VarInsnNode(Opcodes.ASTORE, base));
        if (site.kind == Kind.CALL) {
            before.add(new FieldInsnNode(Opcodes.GETSTATIC, HOOKS, "PENDING", OBJECT.getDescriptor()));
            report(before, operands, base, number);
        }
        for (int i = 0; i < operands.arguments.size(); i++) {
            before.add(operands.argument(Opcodes.ILOAD, i, base));
        }
        InsnList after = new InsnList();
        if (operands.result.getSort() == Type.VOID) {
            after.add(new FieldInsnNode(Opcodes.GETSTATIC, "java/lang/Void", "TYPE", "Ljava/lang/Class;"));
        } else {
            after.add(new InsnNode(operands.result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP));
            box(after, operands.result);
        }
        report(after, operands, base, number);
        HookCode.clear(after, OBJECT, base);
        for (int i = 0; i < operands.arguments.size(); i++) {
            HookCode.clear(after, operands.arguments.get(i), operands.argument(Opcodes.ISTORE, i, base).var);
        }
        method.instructions.insertBefore(instruction, before);
        method.instructions.insert(instruction, after);
    }

    /** Calls the hook; the result is on the stack already. */
    private static void report(InsnList code, Operands operands, int base, int site) {
        int count = Math.min(operands.arguments.size(), MOST_ARGUMENTS);
        code.add(new VarInsnNode(Opcodes.ALOAD, base));
        code.add(new InsnNode(Opcodes.ICONST_0 + count));
        code.add(new TypeInsnNode(Opcodes.ANEWARRAY, OBJECT.getInternalName()));
        for (int i = 0; i < count; i++) {
            code.add(new InsnNode(Opcodes.DUP));
            code.add(new InsnNode(Opcodes.ICONST_0 + i));
            code.add(operands.argument(Opcodes.ILOAD, i, base));
            box(code, operands.arguments.get(i));
            code.add(new InsnNode(Opcodes.AASTORE));
        }
        code.add(new LdcInsnNode(site));
        code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, "accessed",
                "(Ljava/lang/Object;Ljava/lang/Object;[Ljava/lang/Object;I)V", false));
    }

    private static void box(InsnList code, Type type) {
        if (type.getSort() < Type.ARRAY) {
            String wrapper = "java/lang/" + WRAPPERS.get(type.getSort());
            code.add(new MethodInsnNode(Opcodes.INVOKESTATIC, wrapper, "valueOf",
                    "(" + type.getDescriptor() + ")L" + wrapper + ";", false));
        }
    }
}
