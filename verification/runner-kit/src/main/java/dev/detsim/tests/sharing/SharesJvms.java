package dev.detsim.tests.sharing;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test in which the runner gets a used JVM whenever it asks for a new one. That saves seconds for each failure. The report still
 * speaks of a fresh JVM, so do not use this for a test about first runs, leaked state or the number of JVMs.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SharesJvms.Extension.class)
public @interface SharesJvms {
    /** Shares JVMs while the test runs. */
    final class Extension implements BeforeEachCallback, AfterEachCallback {
        @Override
        public void beforeEach(ExtensionContext context) {
            SharedJvms.enable();
        }

        @Override
        public void afterEach(ExtensionContext context) {
            SharedJvms.disable();
        }
    }
}
