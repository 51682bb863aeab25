package dev.detsim.junit.suite;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * What is known of a test or container only where it ran.
 *
 * @param names    what it is called
 * @param type     whether it is a test or a container
 * @param source   where it is written; null if that is not known
 * @param skipped  why it was skipped; empty if it was not
 * @param alone    whether its world has had one thread only until it ended
 * @param reported what was reported through Jupiter's {@code TestReporter} while it ran, and none of its children
 */
record About(Names names, TestDescriptor.Type type, Optional<TestSource> source, Optional<String> skipped,
        boolean alone, List<Published> reported) {
    /** Returns a copy with more report entries. */
    About reporting(Stream<? extends Published> more) {
        return new About(names, type, source, skipped, alone, Stream.concat(reported.stream(), more).toList());
    }

    /** Returns an equal source that holds no {@code Class}. A result file may not name a serializable class of the tests or their engine. */
    static @Nullable TestSource byName(TestSource source) {
        return switch (source) {
            case ClassSource type -> ClassSource.from(type.getClassName(), type.getPosition().orElse(null));
            case MethodSource method ->
                MethodSource.from(method.getClassName(), method.getMethodName(), method.getMethodParameterTypes());
            default -> source.getClass().getName().startsWith("org.junit.") ? source : null;
        };
    }

    /**
     * The names of a test.
     *
     * @param display for people
     * @param legacy  for reports of older tools
     */
    record Names(String display, String legacy) {
    }

    /** Something that a test or container has published for reports. */
    sealed interface Published {
        /** Returns the unique id of what reports it, which may be a container of what runs. */
        String test();

        /** Returns how many children of what runs had ended before. */
        int after();
    }

    /** An entry with keys and values. */
    record Reported(String test, Map<String, String> values, int after) implements Published {
    }

    /** A file or directory. */
    record Attached(String test, Attachment attachment, int after) implements Published {
    }
}
