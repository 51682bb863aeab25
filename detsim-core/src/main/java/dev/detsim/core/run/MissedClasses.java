package dev.detsim.core.run;

import java.lang.management.ClassLoadingMXBean;
import java.lang.management.ManagementFactory;

/** The search for JDK classes that the agent has missed, at the end of one run. It is skipped if the JVM has loaded no class since the last one. */
final class MissedClasses {
    private static final ClassLoadingMXBean CLASS_LOADING = ManagementFactory.getClassLoadingMXBean();

    /** The number of classes that the JVM had ever loaded when the last complete search began. */
    private static volatile long searched;

    /** The JVM counts a class before it lists it, so a search that overlaps with this run may not have seen this run's classes. */
    private final long searchedBeforeRun = searched;

    /** Records a missed class for {@link JvmSetup#broken}. A JVM with {@code -XX:-UsePerfData} has no count, and is always searched. */
    void check() {
        long loaded = CLASS_LOADING.getTotalLoadedClassCount();
        if (loaded != searchedBeforeRun || loaded <= 0) {
            DetsimStartup.checkForMissedClasses.run();
            searched = loaded;
        }
    }
}
