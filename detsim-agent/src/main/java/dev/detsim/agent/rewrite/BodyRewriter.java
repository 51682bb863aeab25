package dev.detsim.agent.rewrite;

import dev.detsim.agent.table.Row;
import dev.detsim.agent.table.TableException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites the body of a method. At its beginning come, in this order: refusals, replaced arguments, heads, entries
 * that may take over, and the beginning of brackets; a value that an entry returns is final. Before each return come
 * results, exits, and the end of brackets.
 */
final class BodyRewriter extends MethodVisitor {
    private static final HookCall.Shape NOTHING = HookCall.Shape.of(Type.VOID_TYPE);
    private static final HookCall.Shape NAME = HookCall.Shape.of(Type.VOID_TYPE, Type.getType(String.class));
    private static final HookCall.Shape RECEIVER = HookCall.Shape.of(Type.VOID_TYPE, Type.getType(Object.class));
    private static final HookCall.Shape CLASS = HookCall.Shape.of(Type.VOID_TYPE, Type.getType(Class.class));

    private final MethodContext method;
    private final List<Row.Body> rows;
    private final EntryCode entry;
    private final Label begin = new Label();
    private final List<Row.Loop> loops;
    private final List<Label> passedLabels = new ArrayList<>();
    private int extraStack;

    BodyRewriter(MethodContext method, List<Row.Body> rows, @Nullable MethodVisitor next) {
        super(Opcodes.ASM9, next);
        this.method = method;
        this.rows = rows;
        loops = of(Row.Loop.class);
        this.entry = new EntryCode(method, next);
    }

    @Override
    public void visitCode() {
        super.visitCode();
        rows.forEach(method.applied());
        of(Row.Refusal.class).forEach(this::refuse);
        of(Row.Argument.class).forEach(entry::argument);
        of(Row.Head.class).forEach(entry::head);
        of(Row.Entry.class).forEach(entry::entry);
        of(Row.Bracket.class).forEach(row -> bracket(row, true));
        super.visitLabel(begin);
    }

    private void refuse(Row.Refusal row) {
        super.visitLdcInsn(row.call());
        method.fit(row, Row.Refusal.HOOK, NAME).emit(mv);
    }

    private <R extends Row.Body> List<R> of(Class<R> kind) {
        return rows.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            of(Row.Result.class).forEach(this::result);
            of(Row.Exit.class).forEach(this::exit);
            leave();
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitLabel(Label label) {
        if (!loops.isEmpty()) {
            passedLabels.add(label);
        }
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label target) {
        if (passedLabels.contains(target)) {
            loops.forEach(this::loop);
        }
        super.visitJumpInsn(opcode, target);
    }

    private void loop(Row.Loop row) {
        if (method.isStatic()) {
            throw new TableException(row, "the method is static; expected one whose receiver the hook can get");
        }
        super.visitVarInsn(Opcodes.ALOAD, 0);
        method.fit(row, row.hook(), RECEIVER).emit(mv);
        extraStack = Math.max(extraStack, 1);
    }

    private void result(Row.Result row) {
        extraStack = Math.max(extraStack, method.emitOnValue(row, row.hook(), method.result(), mv));
    }

    private void exit(Row.Exit row) {
        HookCall call = method.fit(row, row.hook(), method.shape().returning(Type.VOID_TYPE));
        if (mv != null) {
            method.loadArguments(mv);
        }
        call.emit(mv);
        extraStack = Math.max(extraStack, method.argumentSlots());
    }

    private void leave() {
        of(Row.Bracket.class).reversed().forEach(row -> bracket(row, false));
    }

    private void bracket(Row.Bracket row, boolean enter) {
        if (enter && row.mode() == Row.Mode.INIT) {
            super.visitLdcInsn(method.owner().replace('/', '.'));
            method.fit(row, row.mode().enter(), NAME).emit(mv);
        } else if (enter && (row.mode() == Row.Mode.SHARED || row.mode() == Row.Mode.LOADER)) {
            super.visitVarInsn(Opcodes.ALOAD, 0);
            method.fit(row, row.mode().enter(), RECEIVER).emit(mv);
        } else if (row.mode() == Row.Mode.INIT) {
            leaveWithClass();
            method.fit(row, row.mode().leave(), CLASS).emit(mv);
            extraStack = Math.max(extraStack, 2);
        } else {
            method.fit(row, enter ? row.mode().enter() : row.mode().leave(), NOTHING).emit(mv);
        }
    }

    /** Class files before Java 5 have no constants for classes. */
    private void leaveWithClass() {
        if (method.major() >= Opcodes.V1_5) {
            super.visitLdcInsn(Type.getObjectType(method.owner()));
        } else {
            super.visitInsn(Opcodes.ACONST_NULL);
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        if (!of(Row.Bracket.class).isEmpty()) {
            leaveByException();
        }
        super.visitMaxs(Math.max(maxStack + extraStack, entry.stack()), maxLocals);
    }

    /**
     * The handler's frame keeps no local, so that it holds wherever the exception came from. Only a synchronized method keeps its
     * receiver, which the handler of {@link OrderHooks} needs.
     */
    private void leaveByException() {
        Label end = new Label();
        super.visitLabel(end);
        if (method.hasFrames()) {
            boolean keepsReceiver = (method.access() & Opcodes.ACC_SYNCHRONIZED) != 0 && !method.isStatic();
            Object[] locals = keepsReceiver ? new Object[] {method.owner()} : new Object[0];
            super.visitFrame(Opcodes.F_FULL, locals.length, locals, 1, new Object[] {"java/lang/Throwable"});
        }
        leave();
        super.visitInsn(Opcodes.ATHROW);
        super.visitTryCatchBlock(begin, end, end, null);
    }
}
