package dev.detsim.core.world.lifecycle;

import dev.detsim.agent.ClassFileReader;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.vm.OwnCode;
import java.lang.StackWalker.StackFrame;
import java.lang.classfile.ClassFile;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.FieldInstruction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds the static fields that one condition reads in the test's process.
 *
 * <p>The agent tells only which class a method uses, so the fields come from that method's bytecode. Finding the method takes a stack walk.
 * After an evaluation, or after {@value #MOST_WALKS} walks in one, the classes that it has used therefore return to the fast path. They
 * leave it again for the evaluations 2, 4, 8 and so on.
 *
 * <p>A library's use of its own state does not count. Neither do the indirect reads of an evaluation that has waited: it has acted as a client,
 * whose code rightly uses the test's copies.
 */
public final class ConditionReads extends DetsimInspector {
    private static final int MOST_WALKS = 64;
    private static final Object[] NONE = {};
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final ClassValue<List<GetStatic>> INSTRUCTIONS = new ClassValue<>() {
        @Override
        protected List<GetStatic> computeValue(Class<?> type) {
            return Stream.ofNullable(ClassFileReader.tryRead(type.getClassLoader(), type.getName()))
                    .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
                    .flatMap(method -> method.code().stream().flatMap(code -> code.elementStream())
                            .flatMap(element -> element instanceof FieldInstruction field
                                    && field.opcode() == Opcode.GETSTATIC
                                            ? Stream.of(new GetStatic(method.methodName() + "" + method.methodType(),
                                                    field.owner().asInternalName().replace('/', '.'),
                                                    field.name().stringValue()))
                                            : Stream.empty()))
                    .distinct().toList();
        }
    };

    private final StaticCopies copies;
    private final DetsimHolderTable process;
    private final String name;
    private final Class<?> conditionClass;
    private final List<Use> uses = new ArrayList<>();
    private Object[] seen = NONE;
    private long evaluations;
    private StackTraceElement[] lastRead = {};

    /** An instruction that reads a static field, in the method with this name and descriptor. */
    private record GetStatic(String method, String owner, String field) {
    }

    /** A use of a class, with the program's innermost frames. */
    private record Use(int index, DetsimHolder holder, List<StackFrame> frames) {
    }

    /** Selects the two innermost frames of the program. */
    private record Innermost() implements DetsimFrames.Unfiltered<List<StackFrame>> {
        @Override
        public List<StackFrame> apply(Stream<StackFrame> frames) {
            return frames
                    .filter(frame -> ProgramFrames.isOfProgram(frame.getClassName()) && !DetsimFrames.isAdded(frame))
                    .limit(2).toList();
        }
    }

    ConditionReads(StaticCopies copies, DetsimHolderTable process, String name, Class<?> conditionClass) {
        super(process, true);
        this.copies = copies;
        this.process = process;
        this.name = name;
        this.conditionClass = conditionClass;
    }

    /** Returns the condition's description in an error. */
    String name() {
        return name;
    }

    /** Returns where the condition has last read a static field. */
    StackTraceElement[] lastRead() {
        return lastRead;
    }

    /** Evaluates the condition. Call {@link #evaluated} afterwards, even if it throws. */
    public boolean evaluate(BooleanSupplier condition) {
        if (Long.bitCount(++evaluations) == 1) {
            seen = NONE;
            known = NONE;
        }
        DetsimInspector before = install(this);
        try {
            return condition.getAsBoolean();
        } finally {
            install(before);
        }
    }

    /** Reports the reads of the last evaluation. */
    public void evaluated(boolean hasWaited) {
        if (!uses.isEmpty()) {
            RealMode.run(() -> uses.forEach(use -> report(use, hasWaited)));
            uses.clear();
        }
    }

    /** Returns the error that explains the condition's failure, if it has read the wrong copy of a field. */
    public Optional<IllegalStateException> misread() {
        return copies.misreadBy(this);
    }

    @Override
    protected DetsimHolder holder(int index, DetsimHolder fresh) {
        boolean isNew = process.initialized(index) == null;
        DetsimHolder holder = process.holder(index, fresh);
        if (process.initialized(index) != null) {
            RealMode.run(() -> used(index, holder, isNew));
        }
        return holder;
    }

    private void used(int index, DetsimHolder holder, boolean isNew) {
        if (isNew) {
            copies.noteInitial(index, holder);
        }
        if (copies.knows(holder) && uses.stream().filter(use -> use.index == index).count() < MOST_WALKS) {
            uses.add(new Use(index, holder, STACK.walk(new Innermost())));
        } else {
            skip(index, holder);
        }
    }

    private void skip(int index, DetsimHolder holder) {
        if (index >= seen.length) {
            seen = Arrays.copyOf(seen, 2 * index + 1);
        }
        seen[index] = holder;
        known = seen;
    }

    private void report(Use use, boolean hasWaited) {
        skip(use.index, use.holder);
        if (use.frames.isEmpty() || !counts(use, hasWaited)) {
            return;
        }
        StackFrame frame = use.frames.getFirst();
        for (GetStatic read : INSTRUCTIONS.get(frame.getDeclaringClass())) {
            if (read.method.equals(frame.getMethodName() + frame.getDescriptor())
                    && Optional.ofNullable(OwnCode.find(read.owner, frame.getDeclaringClass().getClassLoader()))
                            .filter(use.holder.declaringClass()::isAssignableFrom).isPresent()) {
                lastRead = use.frames.stream().map(StackFrame::toStackTraceElement).toArray(StackTraceElement[]::new);
                copies.read(this, use.holder, read.field);
            }
        }
    }

    /** A read is direct if the class of the condition makes it, or a getter of the field's class for it. */
    private boolean counts(Use use, boolean hasWaited) {
        Class<?> reader = use.frames.getFirst().getDeclaringClass();
        Class<?> caller = reader == use.holder.declaringClass() ? use.frames.getLast().getDeclaringClass() : reader;
        return caller.isNestmateOf(conditionClass) || (!hasWaited && OwnCode.isFromDirectory(caller));
    }
}
