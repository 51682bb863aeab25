package dev.detsim.agent.rewrite;

import dev.detsim.agent.rewrite.JdkCalls.Kind;
import java.util.Set;
import java.util.function.Function;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Inserts scheduling points before the calls of a method that reach JDK code, as {@link JdkCalls} says. It runs beside
 * {@link AccessPoints}, which inserts the points of the most common calls without resolving them.
 */
public final class CallPoints {
    private static final String HOOKS = "java/lang/DetsimCallPoints";
    /** Parameter types through which a JDK method reads or changes a collection, as in {@code Collections.addAll(set, x)}. */
    private static final Set<String> COLLECTIONS = Set.of("java/lang/Iterable", "java/util/Collection",
            "java/util/List", "java/util/Set", "java/util/SortedSet", "java/util/Map", "java/util/SortedMap");
    private final MethodNode method;
    private final Function<MethodInsnNode, Callee> callees;
    private final HookCode code;
    private final Scope scope;
    private final SiteIds sites;
    private final boolean isChecked;

    /** The seeds under which objects that are not thread-safe have points, and the hooks that implement this. */
    private enum Scope {
        NO_SEEDS("call", "interfaceCall"), SOME_SEEDS("ownCall", "ownInterfaceCall"), ALL_SEEDS("memoryCall",
                "memoryInterfaceCall");

        final String call;
        final String interfaceCall;

        Scope(String call, String interfaceCall) {
            this.call = call;
            this.interfaceCall = interfaceCall;
        }
    }

    /** Prepares the points of a method, whose calls {@code callees} resolves. */
    public CallPoints(MethodNode method, AccessLevel level, SiteIds sites, Function<MethodInsnNode, Callee> callees) {
        this.method = method;
        this.sites = sites;
        this.callees = callees;
        scope = level == AccessLevel.MEMORY ? Scope.ALL_SEEDS
                : level == AccessLevel.OWN || level == AccessLevel.LIBRARY ? Scope.SOME_SEEDS : Scope.NO_SEEDS;
        isChecked = level == AccessLevel.OWN || level == AccessLevel.MEMORY;
        code = new HookCode(method);
    }

    /** Inserts the points that {@link AccessPoints} does not insert, and returns whether there are any. */
    public boolean insertRemaining() {
        return insert(call -> SharedCalls.PRODUCT.when(call.owner, call.name));
    }

    /**
     * Inserts all points into a method of a generated lambda class, which {@link AccessPoints} does not see, and the race detector's hooks if it
     * belongs to checked code. Returns whether the method has changed.
     */
    public boolean insertAll() {
        boolean hasPoints = insert(_ -> SharedCalls.When.NEVER);
        boolean hasRaceHooks = RaceHooks.ON && isChecked && ReferenceRaceHooks.insert(method);
        return hasPoints || hasRaceHooks;
    }

    private boolean insert(Function<MethodInsnNode, SharedCalls.When> existing) {
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof MethodInsnNode call) {
                SharedCalls.When when = existing.apply(call);
                if (when != SharedCalls.When.ALWAYS) {
                    insertBefore(call, when != SharedCalls.When.NEVER);
                }
            }
        }
        return code.isChanged();
    }

    private void insertBefore(MethodInsnNode call, boolean hasReceiverPoint) {
        switch (callees.apply(call)) {
            case Callee.Jdk(String owner) -> {
                Kind kind = call.name.equals("<init>") ? Kind.NEVER : JdkCalls.PRODUCT.ofCall(owner, call.name);
                if (kind != Kind.ALWAYS && !owner.startsWith("java/lang/Detsim")) {
                    beforeCollectionArgument(call);
                }
                if (!hasReceiverPoint) {
                    insertBefore(call, kind);
                }
            }
            case Callee.Other.INHERITED_INTERFACE -> onReceiver(call, scope.call);
            case Callee.Other.DECLARED_INTERFACE -> onReceiver(call, scope.interfaceCall);
            case Callee.Other.APPLICATION -> {
                // The called code has its own points.
            }
        }
    }

    private void insertBefore(MethodInsnNode call, Kind kind) {
        boolean isStatic = call.getOpcode() == Opcodes.INVOKESTATIC;
        if (kind == Kind.ALWAYS || kind == Kind.FREQUENT) {
            before(call,
                    kind == Kind.ALWAYS || scope == Scope.ALL_SEEDS ? accessHook("access") : hook("frequent", "(I)V"));
        } else if (kind == Kind.RELEASE) {
            before(call, hook("release", "(I)V"));
        } else if (kind == Kind.RARE && scope != Scope.NO_SEEDS) {
            before(call, hook(scope == Scope.ALL_SEEDS ? "memoryRare" : "rare", "(I)V"));
        } else if (kind == Kind.OBJECT && !isStatic) {
            onReceiver(call, scope.call);
        } else if (kind == Kind.PLAIN && scope != Scope.NO_SEEDS) {
            beforePlain(call, isStatic || call.owner.endsWith("misc/Unsafe"));
        }
    }

    /** A static method such as {@code Arrays.fill}, or a method of {@code Unsafe}, accesses memory other than its receiver. */
    private void beforePlain(MethodInsnNode call, boolean ignoresReceiver) {
        if (!ignoresReceiver) {
            onReceiver(call, scope == Scope.ALL_SEEDS ? scope.call : "plainCall");
        } else if (!call.desc.startsWith("()")) {
            before(call, accessHook(scope == Scope.ALL_SEEDS ? "access" : "plain"));
        }
    }

    private void beforeCollectionArgument(MethodInsnNode call) {
        Type[] parameters = Type.getArgumentTypes(call.desc);
        for (int i = 0; i < parameters.length; i++) {
            if (parameters[i].getSort() == Type.OBJECT && COLLECTIONS.contains(parameters[i].getInternalName())) {
                code.withArgument(call, i, hook(scope.call, "(Ljava/lang/Object;I)V"), sites.passedTo(call));
                return;
            }
        }
    }

    private void onReceiver(MethodInsnNode call, String hook) {
        code.underArguments(call, false, hook(hook, "(Ljava/lang/Object;I)V"), sites.next(call));
    }

    private void before(MethodInsnNode call, MethodInsnNode hook) {
        code.before(call, new LdcInsnNode(sites.next(call)), hook);
    }

    private static MethodInsnNode accessHook(String name) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, AccessPoints.HOOKS, name, "(I)V", false);
    }

    private static MethodInsnNode hook(String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, HOOKS, name, descriptor, false);
    }
}
