package dev.detsim.core.vm;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.attribute.RuntimeVisibleAnnotationsAttribute;
import java.lang.constant.ClassDesc;
import jdk.internal.access.SharedSecrets;

/**
 * Generates the probes of {@link DetsimStack}: methods whose unused local variables are as large as a reserve. HotSpot checks on entry that the
 * interpreter's frame would fit, even in compiled code, where that costs one store for each page.
 */
public final class StackProbe {
    private StackProbe() {
    }

    /** Defines the probe for a reserve in bytes. Call at most once for each size. */
    public static Runnable define(int reserve) {
        String name = "java.lang.DetsimStackProbe" + reserve;
        byte[] bytes = ClassFile.of().build(ClassDesc.of(name), type -> type.withFlags(ClassFile.ACC_PUBLIC)
                .withInterfaceSymbols(ClassDesc.of(Runnable.class.getName()))
                .withMethodBody(INIT_NAME, MTD_void, ClassFile.ACC_PUBLIC,
                        code -> code.aload(0).invokespecial(CD_Object, INIT_NAME, MTD_void).return_())
                .withMethod("run", MTD_void, ClassFile.ACC_PUBLIC, method -> writeRun(method, reserve)));
        try {
            return SharedSecrets.getJavaLangAccess().defineClass(null, name, bytes, null, null)
                    .asSubclass(Runnable.class).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("internal error: cannot create the stack probe", e);
        }
    }

    private static void writeRun(MethodBuilder method, int reserve) {
        Annotation dontInline = Annotation.of(ClassDesc.of("jdk.internal.vm.annotation.DontInline"));
        method.with(RuntimeVisibleAnnotationsAttribute.of(dontInline))
                .withCode(code -> code.iconst_0().istore(reserve / Long.BYTES)
                        .invokestatic(ClassDesc.of(DetsimOverflowHooks.class.getName()), "probed", MTD_void)
                        .return_());
    }
}
