package dev.detsim.core.world.lifecycle;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.value.StateDigest;
import dev.detsim.core.vm.OwnCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Finds conditions that read the test's copy of a static field although they mean a node's, and that therefore check nothing.
 *
 * <p>The evidence has three parts: a condition has read the field ({@link ConditionReads}), the test's copy has kept the state that its
 * initializer gave it for the whole run, and a node's copy has had another state. The state includes the objects that the field leads to.
 * Only the fields that a condition has read are compared, after each step unless they are large.
 */
public final class StaticCopies {
    /** A step is skipped for every so many objects that a comparison has visited. */
    private static final int OBJECTS_PER_STEP = 16;
    private static final Unsafe U = Unsafe.getUnsafe();

    private final Processes processes;
    /** The state of the test's copies after their initializers. */
    private final Map<Class<?>, List<Copy>> initial = new LinkedHashMap<>();
    private final List<Copy> watched = new ArrayList<>();
    private int stepsToSkip;

    /** The test's copy of a static field. */
    private static final class Copy {
        final DetsimHolder holder;
        final Field field;
        final boolean isFinal;
        final long digest;
        final List<ConditionReads> readers = new ArrayList<>();
        final int index;
        /** The first node whose copy has had another state. */
        @Nullable
        String writer;

        Copy(int index, DetsimHolder holder, Field field, boolean isFinal) {
            this.index = index;
            this.holder = holder;
            this.field = field;
            this.isFinal = isFinal;
            digest = new StateDigest(holder, field, isFinal).value();
        }

        /** A value without changeable state, such as a text or an enum constant, may have come from anywhere. */
        boolean holdsAnyOf(List<Object> objects) {
            return objectIn(holder, field).filter(held -> objects.stream().anyMatch(object -> object == held))
                    .isPresent()
                    && (isFinal || new StateDigest(holder, field, true).value() != 0);
        }
    }

    StaticCopies(Processes processes) {
        this.processes = processes;
    }

    /** Starts to note the initial state of the project's classes in the test's process. Call it before the test's code runs. */
    public void begin() {
        processes.body().statics().onInitialized = (holder, index) -> RealMode.run(() -> {
            if (OwnCode.isFromDirectory(holder.declaringClass())) {
                noteInitial(index, holder);
            }
        });
    }

    /**
     * Returns a recorder for the evaluations of a condition; {@code name} is its description in an error. An object that the condition has
     * captured, as in {@code Registry.INSTANCE::isValid}, counts as a read of the static field that holds it.
     */
    public ConditionReads readsOf(String name, Object condition) {
        var reader = new ConditionReads(this, processes.body().statics(), name, condition.getClass());
        RealMode.run(() -> {
            var captured = Stream.of(condition.getClass().getDeclaredFields())
                    .flatMap(field -> objectIn(condition, field).stream()).toList();
            initial.values().stream().flatMap(List::stream).filter(copy -> copy.holdsAnyOf(captured))
                    .forEach(copy -> watch(copy, reader));
        });
        return reader;
    }

    private static Optional<Object> objectIn(Object owner, Field field) {
        return field.getType().isPrimitive() || Modifier.isStatic(field.getModifiers()) ? Optional.empty()
                : Optional.ofNullable(U.getReference(owner, U.objectFieldOffset(field)));
    }

    /** Notes the state of a class that the test's process has just initialized. Call it in real mode. */
    void noteInitial(int index, DetsimHolder holder) {
        initial.computeIfAbsent(holder.declaringClass(), _ -> copiesIn(index, holder));
    }

    private static List<Copy> copiesIn(int index, DetsimHolder holder) {
        try {
            var copies = new ArrayList<Copy>();
            for (Field field : holder.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    int modifiers = holder.declaringClass().getDeclaredField(field.getName()).getModifiers();
                    copies.add(new Copy(index, holder, field, Modifier.isFinal(modifiers)));
                }
            }
            return List.copyOf(copies);
        } catch (LinkageError | NoSuchFieldException fieldTypeIsMissing) {
            return List.of();
        }
    }

    /** Returns whether the initial state of a class is known. */
    boolean knows(DetsimHolder holder) {
        return !initial.getOrDefault(holder.declaringClass(), List.of()).isEmpty();
    }

    /** Watches a field that a condition has read. Call it in real mode. */
    void read(ConditionReads reader, DetsimHolder holder, String field) {
        initial.getOrDefault(holder.declaringClass(), List.of()).stream()
                .filter(copy -> copy.field.getName().equals(field)).forEach(copy -> watch(copy, reader));
    }

    private void watch(Copy copy, ConditionReads reader) {
        if (copy.readers.isEmpty()) {
            watched.add(copy);
        }
        copy.readers.removeIf(earlier -> earlier.name().equals(reader.name()));
        copy.readers.add(reader);
        compare();
    }

    /** Compares the watched fields if that is due. */
    void afterStep() {
        if (!watched.isEmpty() && --stepsToSkip < 0) {
            compare();
        }
    }

    /** Compares the watched fields now, for example before a process loses its state. */
    void compare() {
        if (!watched.isEmpty()) {
            stepsToSkip = 0;
            RealMode.run(() -> {
                watched.removeIf(copy -> differs(copy, copy.holder));
                watched.stream().filter(copy -> copy.writer == null).forEach(this::findWriter);
            });
        }
    }

    private void findWriter(Copy copy) {
        for (SimProcess process : processes.live()) {
            DetsimHolder own = process.statics().initialized(copy.index);
            if (own != null && own != copy.holder && differs(copy, own)) {
                copy.writer = process.host().name();
                return;
            }
        }
    }

    private boolean differs(Copy copy, DetsimHolder holder) {
        var now = new StateDigest(holder, copy.field, copy.isFinal);
        stepsToSkip += now.work() / OBJECTS_PER_STEP;
        return now.value() != copy.digest;
    }

    /** Returns the error for a run that is over, if a condition has read the wrong copy. */
    Optional<IllegalStateException> misread() {
        compare();
        return misreads().findFirst().map(copy -> error(copy, copy.readers.getFirst()));
    }

    /** Returns that error for a condition that is about to fail the run. */
    Optional<IllegalStateException> misreadBy(ConditionReads reader) {
        compare();
        return misreads().filter(copy -> copy.readers.contains(reader)).findFirst().map(copy -> error(copy, reader));
    }

    private Stream<Copy> misreads() {
        return watched.stream().filter(copy -> copy.writer != null);
    }

    private static IllegalStateException error(Copy copy, ConditionReads reader) {
        var error = new IllegalStateException(reader.name() + " reads the test's copy of the static field ["
                + copy.holder.typeName() + "." + copy.field.getName() + "], which never changes, while node ["
                + copy.writer + "] has written its own: read the node's copy with node.peek(() -> ...)");
        error.setStackTrace(reader.lastRead());
        return error;
    }
}
