package dev.detsim.tests.rewriting;

import static dev.detsim.tests.rewriting.Generated.PUBLIC_STATIC;
import static java.lang.classfile.ClassFile.ACC_ABSTRACT;
import static java.lang.classfile.ClassFile.ACC_FINAL;
import static java.lang.classfile.ClassFile.ACC_INTERFACE;
import static java.lang.classfile.ClassFile.ACC_NATIVE;
import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SUPER;
import static java.lang.classfile.ClassFile.ACC_SYNCHRONIZED;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.CD_long;
import static java.lang.constant.ConstantDescs.CLASS_INIT_NAME;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.instruction.DiscontinuedInstruction.JsrInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction.RetInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import org.junit.jupiter.api.Test;

/** Class files from before Java 5 are rewritten in full. */
class OldClassFilesTest {
    static final ClassDesc LIST = ClassDesc.of("java.util.AbstractList");
    private static final ClassDesc OLD = ClassDesc.of("old.Old");
    private static final MethodTypeDesc INT = MethodTypeDesc.of(CD_int);

    /** ASM cannot compute the stack size of this method. Its static field is per process all the same. */
    @Test
    void nestedSubroutines() {
        var classes = new Generated().with(OLD, 46, type -> type.withField("count", CD_int, ACC_STATIC)
                .withMethodBody("run", INT, PUBLIC_STATIC | ACC_SYNCHRONIZED, OldClassFilesTest::subroutines));
        for (int seed = 0; seed < 2; seed++) {
            Simulator.seed(seed).run(_ -> assertThat(classes.call(OLD, "run")).isEqualTo(1));
        }
    }

    /** A handler around the inner subroutine leads to the outer one's {@code ret}, as javac 1.4 compiles a try within a finally. */
    private static void subroutines(CodeBuilder code) {
        var outer = code.newLabel();
        var inner = code.newLabel();
        var handler = code.newLabel();
        code.with(JsrInstruction.of(outer)).getstatic(OLD, "count", CD_int).ireturn();
        code.labelBinding(outer).astore(0).with(JsrInstruction.of(inner));
        var leave = code.newBoundLabel();
        code.with(RetInstruction.of(0));
        code.labelBinding(inner).astore(1);
        var start = code.newBoundLabel();
        code.getstatic(OLD, "count", CD_int).iconst_1().iadd().putstatic(OLD, "count", CD_int);
        var end = code.newBoundLabel();
        code.with(RetInstruction.of(1));
        code.labelBinding(handler).pop().goto_(leave).exceptionCatchAll(start, end, handler);
    }

    /** The agent raises its version, where the JVM checks flags more strictly and needs stack map frames. */
    @TwinTest(seeds = 1)
    void interfaceWithLaxFlagsAndABranchInItsInitialiser() throws Exception {
        var constants = ClassDesc.of("old.Constants");
        var classes = new Generated().with(constants, 45, type -> anInterface(type, constants, ACC_PUBLIC | ACC_SUPER))
                .with(OLD, 45, type -> type.withMethodBody("run", MethodTypeDesc.of(CD_Object), PUBLIC_STATIC,
                        code -> code.getstatic(constants, "LIST", LIST).areturn()));
        assertThat(classes.call(OLD, "run")).hasToString("[]");
    }

    /** Builds an interface whose field {@code LIST} is one of two kinds of empty list. */
    static void anInterface(ClassBuilder type, ClassDesc name, int flags) {
        type.withFlags(flags | ACC_INTERFACE | ACC_ABSTRACT).withField("LIST", LIST, PUBLIC_STATIC | ACC_FINAL)
                .withMethodBody(CLASS_INIT_NAME, MTD_void, ACC_STATIC, code -> code
                        .invokestatic(ClassDesc.of("java.lang.System"), "nanoTime", MethodTypeDesc.of(CD_long)).l2i()
                        .ifThenElse(one -> create(one, "java.util.ArrayList"),
                                other -> create(other, "java.util.Vector"))
                        .putstatic(name, "LIST", LIST).return_());
    }

    private static void create(CodeBuilder code, String type) {
        code.new_(ClassDesc.of(type)).dup().invokespecial(ClassDesc.of(type), INIT_NAME, MTD_void);
    }

    /** The agent gives the native methods of this class a body. */
    @TwinTest(seeds = 1)
    void nativeMethodsOfASimulatedLibrary() throws Exception {
        var foreign = ClassDesc.of("com.kenai.jffi.Foreign");
        var classes = new Generated().with(foreign, 49, type -> type
                .withMethod("call", MTD_void, PUBLIC_STATIC | ACC_NATIVE, _ -> {})
                .withMethodBody("run", INT, PUBLIC_STATIC, code -> code.iconst_1().ireturn()));
        assertThat(classes.call(foreign, "run")).isEqualTo(1);
    }
}
