package dev.detsim.junit.extension;

import java.util.Optional;
import org.junit.platform.engine.TestEngine;

/** What detsim needs of JUnit. With an older version, simulations fail and all other tests still run. */
public final class Requirements {
    private Requirements() {
    }

    /** Returns an error message if JUnit is too old. It looks for a class, because only a jar on the class path has a version. */
    public static Optional<String> missing() {
        return hasClass("org.junit.platform.engine.support.store.NamespacedHierarchicalStore") ? Optional.empty()
                : Optional
                        .of("""
                                detsim needs JUnit 5.10 or later, but the class path has JUnit Platform [%s]. Update the version of \
                                junit-jupiter or junit-bom."""
                                .formatted(TestEngine.class.getPackage().getImplementationVersion()));
    }

    /** Returns whether a class of an optional library, or of a later version of JUnit, is present. */
    public static boolean hasClass(String name) {
        try {
            Class.forName(name, false, Requirements.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
