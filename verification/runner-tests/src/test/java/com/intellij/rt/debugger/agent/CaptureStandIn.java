package com.intellij.rt.debugger.agent;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for the agent that IntelliJ IDEA adds to Run and Debug. Like that agent, it is on the boot class path, sets system properties,
 * returns every class file as changed, and wraps the method {@code run} of some tasks in one that hashes the task.
 */
public final class CaptureStandIn implements ClassFileTransformer {
    private static final Set<String> TASKS = Set.of("java/util/concurrent/FutureTask",
            "java/util/concurrent/CompletableFuture$AsyncRun", "java/util/concurrent/CompletableFuture$AsyncSupply",
            "dev/detsim/tests/agents/Samples$Task");
    private static final String RENAMED = "run$$$capture";

    /** Loads two of the JDK's tasks at once, and leaves the third for later. */
    public static void premain(@Nullable String arguments, Instrumentation instrumentation) throws Exception {
        System.setProperty("intellij.debug.agent", "true");
        System.setProperty("jboss.modules.system.pkgs", "com.intellij.rt");
        ClassFile.of();
        instrumentation.addTransformer(new CaptureStandIn(), true);
        new FutureTask<>(() -> 0).run();
        CompletableFuture.runAsync(Thread::onSpinWait, Runnable::run).get();
    }

    /** Called before each task. */
    public static void capture(Object task) {
        var _ = Integer.toHexString(System.identityHashCode(task) + new Object().hashCode()).intern();
    }

    @Override
    public byte[] transform(@Nullable ClassLoader loader, @Nullable String name, @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain, byte[] classFile) {
        if (name == null || !TASKS.contains(name)) {
            return classFile;
        }
        return ClassFile.of().transformClass(ClassFile.of().parse(classFile), (type, element) -> {
            if (element instanceof MethodModel method && method.methodName().equalsString("run")) {
                wrap(type, ClassDesc.ofInternalName(name), method.code().orElseThrow());
            } else {
                type.with(element);
            }
        });
    }

    private static void wrap(ClassBuilder type, ClassDesc owner, CodeModel body) {
        type.withMethodBody(RENAMED, ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC, code -> body.forEach(code));
        type.withMethodBody("run", ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC, code -> code.aload(0)
                .invokestatic(ClassDesc.of(CaptureStandIn.class.getName()), "capture",
                        MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object))
                .aload(0).invokespecial(owner, RENAMED, ConstantDescs.MTD_void).return_());
    }
}
