package dev.detsim.tests.agents;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Timer;
import java.util.concurrent.ForkJoinTask;
import org.jspecify.annotations.Nullable;

/** An agent that detsim does not know. It is on the boot class path, and changes the members and the code of classes. */
public final class WeavingAgent implements ClassFileTransformer {
    /** Classes of the class path use this field. */
    public static int uses;

    /** Loads the JDK's classes that it changes. */
    public static void premain(@Nullable String arguments, Instrumentation instrumentation) throws Exception {
        ClassFile.of();
        instrumentation.addTransformer(new WeavingAgent(), true);
        Class.forName(ForkJoinTask.class.getName());
        instrumentation.retransformClasses(Timer.class);
    }

    @Override
    public byte @Nullable [] transform(@Nullable ClassLoader loader, @Nullable String name,
            @Nullable Class<?> redefined, @Nullable ProtectionDomain domain, byte[] classFile) {
        ClassTransform change = switch (String.valueOf(name)) {
            case "java/util/concurrent/ForkJoinTask" -> ClassTransform.endHandler(type -> type.withMethodBody("woven",
                    ConstantDescs.MTD_void, ClassFile.ACC_FINAL, code -> code.return_()));
            case "java/util/Timer" -> ClassTransform.transformingMethodBodies(replace("Negative delay.",
                    (code, _) -> code.ldc("woven message")));
            case "dev/detsim/tests/agents/Samples" -> ClassTransform.transformingMethodBodies(replace(Samples.NO_TIME,
                    (code, _) -> code.invokestatic(ClassDesc.of("java.lang.System"), "currentTimeMillis",
                            MethodTypeDesc.of(ConstantDescs.CD_long))));
            default -> null;
        };
        return change == null ? null : ClassFile.of().transformClass(ClassFile.of().parse(classFile), change);
    }

    private static CodeTransform replace(Object constant, CodeTransform replacement) {
        return (code, element) -> {
            if (element instanceof ConstantInstruction load && load.constantValue().equals(constant)) {
                replacement.accept(code, element);
            } else {
                code.with(element);
            }
        };
    }
}
