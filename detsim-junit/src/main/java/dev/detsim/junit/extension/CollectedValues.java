package dev.detsim.junit.extension;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.util.Base64;
import java.util.List;
import net.jqwik.api.statistics.Statistics;

/** Converts the arguments of one call of {@code Statistics.collect} to a text, from which another world or JVM repeats the call. */
final class CollectedValues {
    /** Starts the text of values that cannot be serialized, before their label. Base64 has no such character. */
    private static final String UNSERIALIZABLE = "!";

    private CollectedValues() {
    }

    static String encode(String label, List<?> values) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(label);
            out.writeObject(values.toArray());
        } catch (IOException e) {
            return UNSERIALIZABLE + label;
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    /**
     * Collects the values in the running property.
     *
     * @throws UnsupportedOperationException if the values cannot be restored
     */
    static void collect(String text, int times) {
        if (text.startsWith(UNSERIALIZABLE)) {
            throw new UnsupportedOperationException(
                    "a value with the label [%s] cannot leave its simulation: collect strings, numbers, booleans or enums"
                            .formatted(text.substring(UNSERIALIZABLE.length())));
        }
        try (var in = new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
            in.setObjectInputFilter(CollectedValues::onlyPlainValues);
            var collector = Statistics.label((String) in.readObject());
            var values = (Object[]) in.readObject();
            for (int time = 0; time < times; time++) {
                collector.collect(values);
            }
        } catch (IOException | ClassNotFoundException e) {
            throw new UnsupportedOperationException(
                    "a collected value cannot be restored [%s]: collect strings, numbers, booleans or enums"
                            .formatted(e),
                    e);
        }
    }

    /** The text can come from a shard's result file, which must not be able to create objects of any class. */
    private static ObjectInputFilter.Status onlyPlainValues(ObjectInputFilter.FilterInfo read) {
        var type = read.serialClass();
        return type == null || type.isArray() || Enum.class.isAssignableFrom(type) || type.isRecord()
                || type.getPackageName().matches("java\\.(lang|math|time|util)") ? ObjectInputFilter.Status.ALLOWED
                        : ObjectInputFilter.Status.REJECTED;
    }
}
