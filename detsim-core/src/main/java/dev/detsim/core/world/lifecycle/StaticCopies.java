package dev.detsim.core.world.lifecycle;

import dev.detsim.core.process.RealMode;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.value.StateDigest;
import dev.detsim.core.vm.OwnCode;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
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

    private final Processes processes;
    /** The state of the test's copies after their initializers. Never iterated. */
    private final Map<Class<?>, List<Copy>> initial = new HashMap<>();
    private final List<Copy> watched = new ArrayList<>();
    private int stepsToSkip;

    /** The test's copy of a static field. */
    private static final class Copy {
        final DetsimHolder holder;
        final Field field;
        final boolean isFinal;
        final long digest;
        final List<ConditionReads> readers = new ArrayList<>();
        int index;
        /** The first node whose copy has had another state. */
        @Nullable
        String writer;

        Copy(DetsimHolder holder, Field field, boolean isFinal) {
            this.holder = holder;
            this.field = field;
            this.isFinal = isFinal;
            digest = new StateDigest(holder, field, isFinal).value();
        }
    }

    StaticCopies(Processes processes) {
        this.processes = processes;
    }

    /** Starts to note the initial state of the project's classes in the test's process. Call it before the test's code runs. */
    public void begin() {
        processes.body().statics().onInitialized = holder -> RealMode.run(() -> {
            if (OwnCode.isFromDirectory(holder.declaringClass())) {
                noteInitial(holder);
            }
        });
    }

    /** Returns a recorder for the evaluations of a condition; {@code name} is its description in an error. */
    public ConditionReads readsOf(String name, Object condition) {
        return new ConditionReads(this, processes.body().statics(), name, condition.getClass());
    }

    /** Notes the state of a class that the test's process has just initialized. Call it in real mode. */
    void noteInitial(DetsimHolder holder) {
        initial.computeIfAbsent(holder.declaringClass(), _ -> copiesIn(holder));
    }

    private static List<Copy> copiesIn(DetsimHolder holder) {
        try {
            var copies = new ArrayList<Copy>();
            for (Field field : holder.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    int modifiers = holder.declaringClass().getDeclaredField(field.getName()).getModifiers();
                    copies.add(new Copy(holder, field, Modifier.isFinal(modifiers)));
                }
            }
            return copies;
        } catch (LinkageError | NoSuchFieldException fieldTypeIsMissing) {
            return List.of();
        }
    }

    /** Returns whether the initial state of a class is known. */
    boolean knows(DetsimHolder holder) {
        return !initial.getOrDefault(holder.declaringClass(), List.of()).isEmpty();
    }

    /** Watches a field that a condition has read. Call it in real mode. */
    void read(ConditionReads reader, int index, DetsimHolder holder, String field) {
        for (Copy copy : initial.getOrDefault(holder.declaringClass(), List.of())) {
            if (copy.field.getName().equals(field)) {
                if (copy.readers.isEmpty()) {
                    copy.index = index;
                    watched.add(copy);
                }
                copy.readers.removeIf(earlier -> earlier.name().equals(reader.name()));
                copy.readers.add(reader);
            }
        }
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
