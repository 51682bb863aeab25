package dev.detsim.tests.viewer;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/** Marks a class whose tests take a {@link Viewer}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Chromium.class)
@EnabledIf(value = "dev.detsim.tests.viewer.Chromium#isInstalled", disabledReason = "chromium and chromedriver are not on the PATH")
@interface InBrowser {
}
