package java.lang;

import dev.detsim.hooks.Nullable;

/** One set of copies of the JDK's static fields. */
public abstract class DetsimStaticFields {
    protected DetsimStaticFields() {
    }

    /** Returns the value of a field. Its initial value depends on {@code begin}, a constant of {@link DetsimProcess}. */
    public abstract @Nullable Object read(String field, @Nullable Object real, int begin);

    /** Sets a field from the initializer of its class, unless the field has been written before. */
    public abstract void initialize(String field, @Nullable Object value);

    /** Sets a field. */
    public abstract void write(String field, @Nullable Object value);
}
