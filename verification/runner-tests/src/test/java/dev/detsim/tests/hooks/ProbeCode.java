package dev.detsim.tests.hooks;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_boolean;
import static java.lang.constant.ConstantDescs.CD_byte;
import static java.lang.constant.ConstantDescs.CD_char;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Path;

/** The bytecode that {@link MeasuringAgent} adds. A probe allocates nothing and calls no rewritten code, so a world cannot see it. */
final class ProbeCode {
    /** Number of bytes for each probe. The next two constants are their offsets. */
    static final int FLAGS = 2;
    static final int INSIDE = 0;
    static final int ON_CARRIER = 1;
    static final int PUBLIC_STATIC = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
    private static final ClassDesc MODE = ClassDesc.of("java.lang.DetsimMode");
    private static final ClassDesc WORLD = ClassDesc.of("java.lang.DetsimWorld");
    private static final ClassDesc CARRIER = ClassDesc.of("java.lang.DetsimCarrier");
    private static final ClassDesc UNSAFE = ClassDesc.of("jdk.internal.misc.Unsafe");
    private static final ClassDesc CALL = ClassDesc.of("dev.detsim.agent.rewrite.HookCall");
    private static final ClassDesc ROW = ClassDesc.of("dev.detsim.agent.table.Row");
    private static final ClassDesc SOURCE = ClassDesc.of("dev.detsim.agent.table.Source");
    private static final ClassDesc HOOK = ClassDesc.of("dev.detsim.agent.table.Hook");
    private static final ClassDesc VISITOR = ClassDesc.of("dev.detsim.agent.asm.MethodVisitor");
    private static final MethodTypeDesc HIT = MethodTypeDesc.of(CD_void, CD_int);
    private static final MethodTypeDesc REPLACE = MethodTypeDesc.of(CD_String, CD_char, CD_char);
    private static final MethodTypeDesc TEXT = MethodTypeDesc.of(CD_String);

    private ProbeCode() {
    }

    /** Adds {@code DetsimMode.hit(offset)}, which sets the byte at the offset inside a world, and the next one on any carrier. */
    static void addRecorder(ClassBuilder mode) {
        mode.withField("probes", CD_long, PUBLIC_STATIC);
        mode.withMethodBody("hit", HIT, PUBLIC_STATIC, code -> {
            setIfCurrent(code, WORLD, INSIDE);
            setIfCurrent(code, CARRIER, ON_CARRIER);
            code.return_();
        });
    }

    /** Emits {@code if (Type.current() != null) unsafe.putByte(probes + offset + flag, 1)}. */
    private static void setIfCurrent(CodeBuilder code, ClassDesc type, int flag) {
        code.invokestatic(type, "current", MethodTypeDesc.of(type)).ifThen(Opcode.IFNONNULL, present -> present
                .invokestatic(UNSAFE, "getUnsafe", MethodTypeDesc.of(UNSAFE))
                .getstatic(MODE, "probes", CD_long).iload(0).loadConstant(flag).iadd().i2l().ladd().iconst_1()
                .invokevirtual(UNSAFE, "putByte", MethodTypeDesc.of(CD_void, CD_long, CD_byte)));
    }

    /** Emits {@code if (DetsimMode.active != 0) DetsimMode.hit(index * FLAGS)}. The test keeps the class of worlds from being initialized early. */
    static void hit(CodeBuilder code, int index) {
        code.getstatic(MODE, "active", CD_int)
                .ifThen(active -> active.loadConstant(index * FLAGS).invokestatic(MODE, "hit", HIT));
    }

    /** Emits {@code DetsimMode.probes = ProbeFile.map(file)}. */
    static void map(CodeBuilder code, Path file) {
        code.ldc(file.toString())
                .invokestatic(ClassDesc.of(ProbeFile.class.getName()), "map", MethodTypeDesc.of(CD_long, CD_String))
                .putstatic(MODE, "probes", CD_long);
    }

    /** Makes {@code HookCall.emit} insert a call of the rule's marker method, named as in {@link Probes}, before the call of the hook. */
    static void emitMarker(CodeBuilder code) {
        code.aload(1).ifThen(Opcode.IFNONNULL, out -> out.aload(1).loadConstant(Opcode.INVOKESTATIC.bytecode())
                .aload(0).getfield(CALL, "hook", HOOK).invokevirtual(HOOK, "owner", TEXT)
                .aload(0).getfield(CALL, "row", ROW).invokeinterface(ROW, "source", MethodTypeDesc.of(SOURCE))
                .invokevirtual(CD_Object, "toString", TEXT)
                .aload(0).getfield(CALL, "hook", HOOK).invokevirtual(HOOK, "name", TEXT)
                .invokevirtual(CD_String, "concat", MethodTypeDesc.of(CD_String, CD_String))
                .bipush('.').bipush('_').invokevirtual(CD_String, "replace", REPLACE)
                .bipush(':').bipush('_').invokevirtual(CD_String, "replace", REPLACE)
                .bipush('-').bipush('_').invokevirtual(CD_String, "replace", REPLACE)
                .ldc("()V").iconst_0().invokevirtual(VISITOR, "visitMethodInsn",
                        MethodTypeDesc.of(CD_void, CD_int, CD_String, CD_String, CD_String, CD_boolean)));
    }
}
