package dev.detsim.tests.jvm;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.function.Consumer;

/** Classes that the JVM takes and the rewriter cannot. */
enum BrokenClass {
    /** The JVM looks into annotations only when somebody asks for them. */
    CORRUPTED_ATTRIBUTE("ArrayIndexOutOfBoundsException") {
        @Override
        byte[] classFile() {
            return corrupted(build(b -> b
                    .withMethodBody("method", VOID, ClassFile.ACC_STATIC,
                            code -> code.invokestatic(SYSTEM, "nanoTime", NANO_TIME).pop2()
                                    .return_())
                    .with(RuntimeVisibleAnnotationsAttribute.of())));
        }
    };

    private static final MethodTypeDesc VOID = MethodTypeDesc.of(ConstantDescs.CD_void);
    private static final MethodTypeDesc NANO_TIME = MethodTypeDesc.of(ConstantDescs.CD_long);
    private static final ClassDesc SYSTEM = ClassDesc.of("java.lang.System");

    private final String cause;

    BrokenClass(String cause) {
        this.cause = cause;
    }

    /** The class file, fit for the JVM. */
    abstract byte[] classFile();

    /** What the error must say. */
    String cause() {
        return cause;
    }

    String internalName() {
        return "broken/" + name();
    }

    /** Makes a class of this name. */
    byte[] build(Consumer<ClassBuilder> members) {
        return ClassFile.of().build(ClassDesc.ofInternalName(internalName()), members);
    }

    /** The attribute comes last and has no annotations: now it says that it has many. */
    private static byte[] corrupted(byte[] classFile) {
        classFile[classFile.length - 1] = 0x7f;
        return classFile;
    }
}
