package io.quarkus.test.junit;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Stands for the annotation of this name, by which such tests are known. */
@Retention(RetentionPolicy.RUNTIME)
public @interface QuarkusTest {
}
