package dev.detsim.core.value;

import dev.detsim.core.trace.FieldWrite;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A write to a field, before it is put into words.
 *
 * @param object whose field it is; for a static one, what has those of its class and process, or null
 * @param field  the name of the field with that of its class
 * @param value  what it gets
 * @param place  class, method, file and line
 * @param at     who writes, and when
 */
public record Write(@Nullable Object object, String field, @Nullable Object value, String place, At at) {
    /**
     * Who does something, and when.
     *
     * @param node   the node
     * @param thread the thread
     * @param step   the step
     * @param nanos  virtual time
     * @param eventIndex the index of the next event of the run
     */
    public record At(String node, String thread, long step, long nanos, long eventIndex) {
    }

    /** In words. */
    public FieldWrite told(ValueText texts) {
        return new FieldWrite(name(object, field, texts), texts.of(value, field), at.node + "/" + at.thread, at.step,
                at.nanos,
                place.replace(".$clinit(", ".<clinit>(").replaceFirst("\\.lambda\\$(\\w+)\\$\\d+\\(", ".$1("),
                Optional.empty());
    }

    /** Returns the name of a field of an object, such as {@code Lease#1.owner}, or {@code Registry.size} if it is static. */
    static String name(@Nullable Object object, String field, ValueText texts) {
        int dot = field.lastIndexOf('.');
        String type = field.substring(field.lastIndexOf('.', dot - 1) + 1, dot).replaceAll("(?<=.)\\$", ".");
        return (object == null || object instanceof DetsimHolder ? type : texts.name(object)) + field.substring(dot);
    }

    boolean isOfSameFieldAs(Write other) {
        return object == other.object && field.equals(other.field);
    }
}
