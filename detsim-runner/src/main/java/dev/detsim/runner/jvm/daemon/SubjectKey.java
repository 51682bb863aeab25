package dev.detsim.runner.jvm.daemon;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.RecordMembers;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Identifies a subject across builds, by all of its components. The key refers to no class, so the project's classes can be unloaded. */
final class SubjectKey {
    private SubjectKey() {
    }

    /** Returns the key; empty if a component cannot be compared, such as a lambda. */
    static Optional<String> of(Subject subject) {
        try {
            return Optional.of(subject.id() + FileVersions.checksum(textOf(subject).getBytes(StandardCharsets.UTF_8)));
        } catch (UnsupportedOperationException opaque) {
            return Optional.empty();
        }
    }

    private static String textOf(@Nullable Object value) {
        return switch (value) {
            case String text -> text.length() + ":" + text;
            case null -> "null";
            case Boolean _, Number _, Enum<?> _, Class<?> _, Method _ -> value.toString();
            case Optional<?> optional -> textOf(optional.stream().toList());
            case Collection<?> all -> all.stream().map(SubjectKey::textOf).collect(Collectors.joining(",", "[", "]"));
            case Map<?, ?> map -> textOf(map.entrySet().stream().filter(entry -> !isSystemProperty(entry))
                    .map(entry -> textOf(List.of(entry.getKey(), entry.getValue()))).sorted().toList());
            case Record record -> record.getClass().getName() + textOf(RecordMembers.valuesOf(record));
            default -> throw new UnsupportedOperationException();
        };
    }

    /**
     * JUnit's configuration parameters include the system properties of the test JVM. Those that a simulation sees are the same in each build of a daemon, and
     * the options among the others are in each run's plan.
     */
    private static boolean isSystemProperty(Map.Entry<?, ?> entry) {
        return entry.getKey() instanceof String name
                && (JvmArguments.describesJvm(name) || entry.getValue().equals(System.getProperties().get(name)));
    }
}
