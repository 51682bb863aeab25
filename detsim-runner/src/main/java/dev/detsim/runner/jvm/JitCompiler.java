package dev.detsim.runner.jvm;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** The JIT compilers of this JVM, whose options the JVMs that run its seeds inherit. */
public final class JitCompiler {
    /** The level of tiered compilation at which C2 compiles. */
    private static final int OPTIMIZING_LEVEL = 4;

    private JitCompiler() {
    }

    /** Returns whether the optimizing compiler is enabled. */
    public static boolean optimizes() {
        var vm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        return Boolean.parseBoolean(vm.getVMOption("UseCompiler").getValue())
                && Integer.parseInt(vm.getVMOption("TieredStopAtLevel").getValue()) >= OPTIMIZING_LEVEL;
    }
}
