package dev.detsim.agent.rewrite;

import java.lang.DetsimAccessTrace.Kind;
import java.lang.DetsimAccessTrace.Site;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Decides which instructions of a class can appear in the interleaving of a failure report, and whether they write. */
final class AccessSites {
    private static final List<String> STATEFUL = List.of("java/util/", "java/text/", "java/lang/StringBu",
            "java/nio/ByteBuffer");
    /** These have no state that threads share, or the report shows them in another way. */
    private static final List<String> IGNORED = List.of("java/util/stream/", "java/util/function/",
            "java/util/regex/", "java/util/logging/", "java/util/Optional", "java/util/Iterator",
            "java/util/concurrent/locks/", "java/util/concurrent/TimeUnit", "java/util/concurrent/Callable");
    private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z0-9_]+");

    private final ClassNode type;
    private final UnaryOperator<String> jdkSuperclass;

    /** {@code jdkSuperclass} returns the nearest JDK class among a class and its superclasses. */
    AccessSites(ClassNode type, UnaryOperator<String> jdkSuperclass) {
        this.type = type;
        this.jdkSuperclass = jdkSuperclass;
    }

    /** Returns the site of an instruction, or null if it accesses nothing of interest. */
    @Nullable
    Site of(AbstractInsnNode instruction, StackTraceElement frame) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode field) {
            return ofField(field, frame);
        }
        if (instruction instanceof MethodInsnNode call) {
            return opcode == Opcodes.INVOKEVIRTUAL || opcode == Opcodes.INVOKEINTERFACE ? ofCall(call, frame) : null;
        }
        boolean isStore = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
        return (isStore && !isCoverageProbe(instruction)) || (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD)
                ? new Site(Kind.ELEMENT, isStore, "", frame) : null;
    }

    /** A probe of JaCoCo loads its array from a local variable, pushes an index and {@code true}, and stores. */
    private static boolean isCoverageProbe(AbstractInsnNode store) {
        AbstractInsnNode index = store.getOpcode() == Opcodes.BASTORE ? store.getPrevious().getPrevious() : null;
        if (index == null || !(index.getPrevious() instanceof VarInsnNode array)) {
            return false;
        }
        for (AbstractInsnNode earlier = array; earlier != null; earlier = earlier.getPrevious()) {
            if (loadsProbes(earlier)) {
                AbstractInsnNode next = earlier.getNext();
                return (next.getOpcode() == Opcodes.CHECKCAST ? next.getNext() : next) instanceof VarInsnNode kept
                        && kept.var == array.var;
            }
        }
        return false;
    }

    private static boolean loadsProbes(AbstractInsnNode instruction) {
        return (instruction instanceof LdcInsnNode constant && constant.cst instanceof ConstantDynamic array
                && array.getName().equals("$jacocoData"))
                || (instruction instanceof MethodInsnNode call && call.name.equals("$jacocoInit"));
    }

    /** Compilers, coverage tools and detsim itself give their own fields a name with a dollar sign. */
    private @Nullable Site ofField(FieldInsnNode field, StackTraceElement frame) {
        if (field.name.contains("$") || field.owner.startsWith("java/")) {
            return null;
        }
        boolean isWrite = field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC;
        // The modifiers of another class's field are unknown here, but constants are named in capitals.
        boolean isFinal = field.owner.equals(type.name)
                ? type.fields.stream()
                        .anyMatch(one -> one.name.equals(field.name) && (one.access & Opcodes.ACC_FINAL) != 0)
                : CONSTANT.matcher(field.name).matches();
        return isFinal && (isWrite || field.desc.length() == 1) ? null
                : new Site(isFinal ? Kind.FINAL_FIELD : Kind.FIELD, isWrite,
                        field.owner.replace(DetsimClasses.HOLDER, "").replace('/', '.') + "." + field.name, frame);
    }

    private @Nullable Site ofCall(MethodInsnNode call, StackTraceElement frame) {
        String owner = jdkSuperclass.apply(call.owner);
        if (owner.equals("java/lang/invoke/VarHandle") || owner.endsWith("FieldUpdater")) {
            return call.desc.startsWith("(L") ? new Site(Kind.HANDLE, Changes.isWrite(call.name), call.name, frame)
                    : null;
        }
        return STATEFUL.stream().anyMatch(owner::startsWith) && IGNORED.stream().noneMatch(owner::startsWith)
                ? new Site(Kind.CALL, Changes.isWrite(call.name), call.name, frame) : null;
    }
}
