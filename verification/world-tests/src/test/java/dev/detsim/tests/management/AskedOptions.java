package dev.detsim.tests.management;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.lang.management.ManagementFactory;

/** Prints the values of options of the JVM, as a world tells them, then as the JVM itself does. */
final class AskedOptions {
    private AskedOptions() {
    }

    /** Arguments: the names of the options. */
    public static void main(String[] names) {
        Worlds.run(RunOptions.of(0), sim -> print(names)).failure().ifPresent(e -> {
            throw new AssertionError(e);
        });
        print(names);
    }

    private static void print(String[] names) {
        var bean = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        for (String name : names) {
            System.out.println(bean.getVMOption(name).getValue());
        }
    }
}
