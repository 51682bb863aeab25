package dev.detsim.junit.suite;

import dev.detsim.agent.AgentException;
import dev.detsim.core.run.Worlds;
import dev.detsim.junit.entry.OpenSessions;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.launcher.Launcher;

/**
 * Replaces the engines of the build's launcher during one discovery. The test plan keeps the engines that have discovered it.
 *
 * <p>The JUnit Platform has no API for this. Editing an engine's tree is no alternative, because an engine may run tests that are not in its
 * tree, as Kotest does. The private fields that this class reads are the same in the versions 1.10 to 6.1.
 */
final class LauncherEngines implements AutoCloseable {
    static final String UNREACHABLE =
            """
                    detsim cannot reach the test engines of this build's launcher, so it cannot simulate plain tests: expected a launcher \
                    of JUnit Platform 1.10 to 6.1 from LauncherFactory, with automatic registration of session listeners. The launcher's \
                    version is [%s]."""
                    .formatted(Launcher.class.getPackage().getImplementationVersion());
    private static final String ORCHESTRATOR = "org.junit.platform.launcher.core.EngineDiscoveryOrchestrator";

    private final List<Runnable> undo = new ArrayList<>();

    /** Replaces each engine until this object is closed. */
    LauncherEngines(UnaryOperator<TestEngine> replacement) {
        Worlds.modulePathError(Launcher.class).ifPresent(error -> {
            throw new AgentException(error);
        });
        OpenSessions.launchers().stream().flatMap(LauncherEngines::enginesIn).forEach(engines -> {
            var originals = List.copyOf(engines);
            set(engines, originals.stream().map(replacement).toList());
            undo.add(() -> set(engines, originals));
        });
        if (undo.isEmpty()) {
            throw new AgentException(UNREACHABLE);
        }
    }

    @Override
    public void close() {
        undo.forEach(Runnable::run);
    }

    private static void set(Collection<TestEngine> engines, List<TestEngine> content) {
        engines.clear();
        engines.addAll(content);
    }

    /** Follows a chain of delegating launchers to the object that holds the engines. */
    @SuppressWarnings("unchecked") // the orchestrator's only field of the type Iterable holds its engines
    private static Stream<Collection<TestEngine>> enginesIn(Object part) {
        var fields = Stream.<Class<?>>iterate(part.getClass(), Objects::nonNull, Class::getSuperclass)
                .flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()));
        if (part.getClass().getName().equals(ORCHESTRATOR)) {
            return fields.filter(field -> field.getType() == Iterable.class)
                    .map(field -> read(field, part))
                    .filter(Collection.class::isInstance).map(engines -> (Collection<TestEngine>) engines);
        }
        return fields
                .filter(field -> field.getType() == Launcher.class || field.getType().getName().equals(ORCHESTRATOR))
                .flatMap(field -> Stream.ofNullable(read(field, part)))
                .flatMap(LauncherEngines::enginesIn);
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(UNREACHABLE, e);
        }
    }
}
