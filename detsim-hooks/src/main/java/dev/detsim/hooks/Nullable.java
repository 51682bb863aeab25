package dev.detsim.hooks;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A marker for NullAway on a value that may be null. The hooks cannot use JSpecify, because they are defined inside
 * {@code java.base}. This annotation leaves no trace in class files, so the agent does not define it.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE_USE)
public @interface Nullable {
}
