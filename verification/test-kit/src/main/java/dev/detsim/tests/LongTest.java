package dev.detsim.tests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a test that only {@code mvn -Pproof} runs. Set exactly one attribute; {@code TestSelectionTest} checks it. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("proof")
public @interface LongTest {
    /** The method of the same class that checks the same property in CI, with less input. */
    String quickForm() default "";

    /** The reason why CI cannot run a quick form. */
    String noQuickForm() default "";
}
