package dev.detsim.tests.rewriting;

import static java.lang.classfile.ClassFile.ACC_PUBLIC;
import static java.lang.classfile.ClassFile.ACC_VOLATILE;
import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.CodeBuilder;
import java.lang.constant.ClassDesc;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Classes that fit into a class file with their scheduling points, but not with all hooks of the race detector as well. */
final class LimitScenarios {
    private static final ClassDesc PLAIN = ClassDesc.of("limit.Plain");
    private static final ClassDesc VOLATILE = ClassDesc.of("limit.Volatile");
    private static final ClassDesc CONSTANTS = ClassDesc.of("limit.Constants");
    private static final Generated CLASSES = new Generated()
            .with(PLAIN, 52, type -> withField(type, 0).withMethodBody("large", MTD_void, ACC_PUBLIC,
                    code -> switchTable(reads(code, PLAIN, 700)).return_()))
            .with(VOLATILE, 52, type -> withField(type, ACC_VOLATILE).withMethodBody("large", MTD_void, ACC_PUBLIC,
                    code -> reads(code, VOLATILE, 4_500).return_()))
            .with(CONSTANTS, 52, LimitScenarios::withManyLines);

    private static ClassBuilder withField(ClassBuilder type, int access) {
        return Generated.constructor(type, CD_Object).withField("value", CD_int, access);
    }

    private static CodeBuilder reads(CodeBuilder code, ClassDesc owner, int count) {
        for (int i = 0; i < count; i++) {
            code.aload(0).getfield(owner, "value", CD_int).pop();
        }
        return code;
    }

    /** Adds 52 KB in one instruction, so that the method does not count as long. */
    private static CodeBuilder switchTable(CodeBuilder code) {
        var end = code.newLabel();
        return code.iconst_0().tableswitch(0, 13_000, end, List.of()).labelBinding(end);
    }

    /** The detector needs two constants for each line with an access. */
    private static void withManyLines(ClassBuilder type) {
        withField(type, 0);
        for (int method = 0; method < 50; method++) {
            type.withMethodBody(method == 0 ? "large" : "other" + method, MTD_void, ACC_PUBLIC, code -> {
                for (int line = 1; line <= 450; line++) {
                    reads(code.lineNumber(line), CONSTANTS, 1);
                }
                code.return_();
            });
        }
    }

    private static void inTwoThreads(ClassDesc name) throws Exception {
        var other = new FutureTask<>(() -> CLASSES.call(name, "large"));
        new Thread(other).start();
        CLASSES.call(name, "large");
        other.get();
    }

    void plainFields() throws Exception {
        inTwoThreads(PLAIN);
    }

    void volatileFields() throws Exception {
        inTwoThreads(VOLATILE);
    }

    void constants() throws Exception {
        inTwoThreads(CONSTANTS);
    }
}
