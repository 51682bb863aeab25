package dev.detsim.agent.rewrite;

import dev.detsim.agent.table.Hook;
import dev.detsim.agent.table.RewriteTable;
import dev.detsim.agent.table.Row;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites what a method calls, names in constants, and reads. */
final class SiteRewriter extends MethodVisitor {
    private static final Type STRING = Type.getType(String.class);

    private final RewriteTable table;
    private final MethodContext method;
    private final Setting setting;
    private int extraStack;

    /**
     * What the rewriter must know besides the method.
     *
     * @param superName the superclass of the method's class
     * @param mayGrow   false if the method is so large that only calls can be replaced
     * @param references the same object for both passes over the class
     */
    record Setting(@Nullable String superName, boolean mayGrow, SerializedReferences references) {
    }

    SiteRewriter(RewriteTable table, MethodContext method, Setting setting, @Nullable MethodVisitor next) {
        super(Opcodes.ASM9, next);
        this.table = table;
        this.method = method;
        this.setting = setting;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (mv != null && setting.mayGrow() && SerializedReferences.isDeserializer(method)) {
            setting.references().restore(method.owner(), mv);
            extraStack = SerializedReferences.STACK;
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        MethodUse use = MethodUse.of(opcode, owner, name, descriptor);
        HookCall instead = mayReachOverride(use) ? null : instead(use);
        if (instead == null) {
            precede(use);
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        } else {
            instead.emit(mv);
        }
        for (Row.Site row : table.sites(name)) {
            if (row instanceof Row.After && setting.mayGrow() && use.isNamedBy(row) && isInScope(row)
                    && (instead == null || !row.isForAnyOwner())) {
                onValue(row, Type.getReturnType(descriptor));
            }
        }
    }

    /** A call by super starts its search at the direct superclass, whichever class it names. Such a call stays if a hook can precede it. */
    private boolean mayReachOverride(MethodUse use) {
        return use.way() == MethodUse.Way.SPECIAL && !use.owner().equals(setting.superName()) && preceding(use) != null;
    }

    /** The first row that fits decides. */
    private @Nullable HookCall instead(MethodUse use) {
        for (Row.Site row : table.sites(use.name())) {
            if (row instanceof Row.Call call && use.isReplacedBy(call) && isInScope(row)) {
                method.applied().accept(row);
                Hook superHook = use.way() == MethodUse.Way.SPECIAL ? call.superHook() : null;
                return method.fit(row, superHook == null ? row.hook() : superHook, use.shape());
            }
        }
        return null;
    }

    /** Shows the object of a call by super, which is on top of the stack, to the hook of a row for any owner. */
    private void precede(MethodUse use) {
        Row.Call row = preceding(use);
        if (row != null) {
            method.applied().accept(row);
            super.visitInsn(Opcodes.DUP);
            method.fit(row, Objects.requireNonNull(row.superHook()), use.shape()).emit(mv);
            super.visitInsn(Opcodes.POP);
            extraStack = Math.max(extraStack, 1);
        }
    }

    private Row.@Nullable Call preceding(MethodUse use) {
        for (Row.Site row : table.sites(use.name())) {
            if (row instanceof Row.Call call && setting.mayGrow() && use.isPrecededBy(call) && isInScope(row)) {
                return call;
            }
        }
        return null;
    }

    private boolean isInScope(Row.Site row) {
        return row.scope().includes(method.owner(), method.signature());
    }

    private void onValue(Row.Site row, Type value) {
        method.applied().accept(row);
        extraStack = Math.max(extraStack, method.emitOnValue(row, row.hook(), value, mv));
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        if (opcode == Opcodes.PUTSTATIC && setting.mayGrow()) {
            owned(owner, name, descriptor).forEach(this::write);
        }
        super.visitFieldInsn(opcode, owner, name, descriptor);
        if (opcode == Opcodes.GETSTATIC && setting.mayGrow()) {
            read(owner, name, descriptor);
        }
    }

    private void read(String owner, String name, String descriptor) {
        for (Row.Site row : table.sites(name)) {
            if (row instanceof Row.Field && row.names(owner, name, descriptor) && isInScope(row)) {
                onValue(row, Type.getType(descriptor));
            }
        }
        for (Row.Own row : owned(owner, name, descriptor)) {
            Type type = Type.getType(descriptor);
            ownValue(row, row.hook(), HookCall.Shape.of(type, type, STRING));
        }
    }

    /** The rows for a field whose value belongs to the process, except in the initialiser of its class. */
    private List<Row.Own> owned(String owner, String name, String descriptor) {
        boolean initializer = method.name().equals("<clinit>") && method.owner().equals(owner);
        return initializer ? List.of()
                : table.sites(name).stream().filter(row -> row.names(owner, name, descriptor))
                        .filter(Row.Own.class::isInstance).map(Row.Own.class::cast).toList();
    }

    /** On the stack is what is to be written; the field is written in any case, if need be with what stood there. */
    private void write(Row.Own row) {
        Type type = Type.getType(row.target().descriptor());
        super.visitFieldInsn(Opcodes.GETSTATIC, row.target().owner(), row.target().name(), type.getDescriptor());
        ownValue(row, row.write(), HookCall.Shape.of(type, type, type, STRING));
    }

    private void ownValue(Row.Own row, Hook hook, HookCall.Shape shape) {
        method.applied().accept(row);
        HookCall call = method.fit(row, hook, shape);
        super.visitLdcInsn(row.key());
        call.emit(mv);
        extraStack = Math.max(extraStack, shape.parameters().stream().skip(1).mapToInt(Type::getSize).sum());
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] rewritten = new Object[arguments.length];
        for (int i = 0; i < arguments.length; i++) {
            rewritten[i] = constant(arguments[i]);
        }
        boolean isRedirected =
                bootstrap.getOwner().equals("java/lang/invoke/LambdaMetafactory") && arguments[1] != rewritten[1];
        if (isRedirected && SerializedReferences.isDeserializer(method)) {
            setting.references().add(descriptor, arguments, rewritten);
        }
        super.visitInvokeDynamicInsn(name, isRedirected ? held(descriptor, (Handle) rewritten[1]) : descriptor,
                bootstrap, rewritten);
    }

    /** The values that a method reference holds must have the very types of the hook's parameters, or it does not link. */
    private static String held(String descriptor, Handle hook) {
        Type[] parameters = Type.getArgumentTypes(hook.getDesc());
        return Type.getMethodDescriptor(Type.getReturnType(descriptor),
                Arrays.copyOf(parameters, Type.getArgumentCount(descriptor)));
    }

    /** A handle keeps its type although the hook may take any object: {@code invokeExact} would fail otherwise. */
    @Override
    public void visitLdcInsn(Object value) {
        Object rewritten = constant(value);
        super.visitLdcInsn(rewritten);
        if (value instanceof Handle before && rewritten instanceof Handle after && setting.mayGrow()
                && !after.equals(before) && !after.getDesc().equals(type(before))) {
            super.visitLdcInsn(Type.getMethodType(type(before)));
            super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/lang/invoke/MethodHandle", "asType",
                    "(Ljava/lang/invoke/MethodType;)Ljava/lang/invoke/MethodHandle;", false);
            extraStack = Math.max(extraStack, 1);
        }
    }

    private String type(Handle handle) {
        String receiver = handle.getTag() == Opcodes.H_INVOKESPECIAL ? method.owner() : handle.getOwner();
        return HookCall.Shape.ofMethod(handle.getTag() == Opcodes.H_INVOKESTATIC ? null : Type.getObjectType(receiver),
                handle.getDesc()).descriptor();
    }

    /** A method handle that names a target names the hook instead, however deep it stands. */
    private Object constant(Object value) {
        if (value instanceof Handle handle) {
            return handle(handle);
        }
        return value instanceof ConstantDynamic dynamic ? dynamic(dynamic) : value;
    }

    private Handle handle(Handle handle) {
        MethodUse use = MethodUse.of(handle);
        HookCall instead = use == null ? null : instead(use);
        return instead == null ? handle : instead.handle();
    }

    private ConstantDynamic dynamic(ConstantDynamic dynamic) {
        Object[] arguments = new Object[dynamic.getBootstrapMethodArgumentCount()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = constant(dynamic.getBootstrapMethodArgument(i));
        }
        return new ConstantDynamic(dynamic.getName(), dynamic.getDescriptor(), dynamic.getBootstrapMethod(), arguments);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        super.visitMaxs(maxStack + extraStack, maxLocals);
    }
}
