package dev.detsim.agent.rewrite;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Inserts the hooks through which the search of error handling follows a program. They come after the scheduling points, and add none, so they
 * change no trace.
 */
public final class ObserverHooks {
    private static final String HOOKS = "java/lang/DetsimObserverHooks";
    private static final String OBJECT_AND_TEXT = "(Ljava/lang/Object;Ljava/lang/String;)V";
    private static final Pattern EXCEPTIONS = Pattern.compile(".*(Throwable|Exception|Error)");

    private final ClassNode type;
    private final MethodNode method;
    private final HookCode code;

    /** What a class is to the project. */
    public enum Part {
        LIBRARY(""),
        /** A class in a directory that a build tool uses only for main code. */
        MAIN("<"),
        /** Any other class of the project. */
        TESTS(">");

        private final String mark;

        Part(String mark) {
            this.mark = mark;
        }

        /** Returns what tells its rewritten classes apart in a cache. */
        public String mark() {
            return mark;
        }
    }

    private ObserverHooks(ClassNode type, MethodNode method) {
        this.type = type;
        this.method = method;
        code = new HookCode(method);
    }

    /** Inserts the hooks into a method, and returns whether it has changed. */
    public static boolean insert(ClassNode type, MethodNode method, Part part) {
        var hooks = new ObserverHooks(type, method);
        boolean isObserved = part != Part.LIBRARY && !hooks.isRecursive();
        if (isObserved && part == Part.TESTS) {
            hooks.aroundCalls();
            hooks.atExceptionArguments();
        }
        if (isObserved && hooks.mayBeCallback()) {
            hooks.beforeReturns(part == Part.TESTS ? "testReturns" : "mainReturns");
        }
        return hooks.code.isChanged();
    }

    /** With the hooks, a compiled recursion would overflow its stack at about half the depth. */
    private boolean isRecursive() {
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof MethodInsnNode call && call.owner.equals(type.name)
                    && call.name.equals(method.name) && call.desc.equals(method.desc)) {
                return true;
            }
        }
        return false;
    }

    private void beforeCall(MethodInsnNode call, MethodInsnNode hook, String text) {
        if (call.getOpcode() == Opcodes.INVOKESTATIC || call.name.equals("<init>")) {
            code.before(call, new InsnNode(Opcodes.ACONST_NULL), new LdcInsnNode(text), hook);
        } else {
            code.underArguments(call, false, hook, text);
        }
    }

    private void aroundCalls() {
        Deque<TypeInsnNode> created = new ArrayDeque<>();
        int line = 0;
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
            } else if (instruction instanceof TypeInsnNode creation && creation.getOpcode() == Opcodes.NEW) {
                created.push(creation);
            } else if (instruction instanceof MethodInsnNode call) {
                Type result = call.name.equals("<init>") ? createdBy(call, created) : Type.getReturnType(call.desc);
                if (isFollowed(call)) {
                    aroundCall(call, result, line);
                }
            }
        }
    }

    /** Returns the type that a constructor leaves on the stack, which it does only after {@code NEW} and {@code DUP}. */
    private static Type createdBy(MethodInsnNode constructor, Deque<TypeInsnNode> created) {
        return !created.isEmpty() && created.peek().desc.equals(constructor.owner)
                && created.pop().getNext().getOpcode() == Opcodes.DUP ? Type.getObjectType(constructor.owner)
                        : Type.VOID_TYPE;
    }

    /** The classes of {@code java.lang} hold no resource, and the names that begin with a dollar sign are added by tools. */
    private static boolean isFollowed(MethodInsnNode call) {
        return !call.name.startsWith("$") && !call.owner.startsWith("[")
                && (call.itf || !call.owner.startsWith("java/lang/") || call.owner.equals("java/lang/Thread"));
    }

    /** A question mark ends the site of a query, which is a method with a primitive result and no parameter. */
    private void aroundCall(MethodInsnNode call, Type result, int line) {
        String site = className() + ":" + line + " " + call.name + (call.desc.matches("\\(\\)[^V]") ? "?" : "");
        beforeCall(call, hook(HOOKS, "calls", OBJECT_AND_TEXT), site);
        if (result.getSort() == Type.OBJECT && !result.getInternalName().equals("java/lang/String")) {
            code.after(call, new InsnNode(Opcodes.DUP), new LdcInsnNode(site), hook(HOOKS, "gets", OBJECT_AND_TEXT));
        }
    }

    private void atExceptionArguments() {
        int slot = (method.access & Opcodes.ACC_STATIC) == 0 ? 1 : 0;
        for (Type parameter : Type.getArgumentTypes(method.desc)) {
            if (parameter.getSort() == Type.OBJECT && EXCEPTIONS.matcher(parameter.getInternalName()).matches()) {
                code.first(new VarInsnNode(Opcodes.ALOAD, slot), hook(HOOKS, "isTold", "(Ljava/lang/Object;)V"));
            }
            slot += parameter.getSize();
        }
    }

    /** Other methods with a result are mostly getters, comparators and the like. */
    private boolean mayBeCallback() {
        return !method.name.startsWith("<") && !method.name.startsWith("$") && (method.desc.endsWith(")V")
                || method.name.startsWith("lambda$") || (type.outerClass != null && method.desc.endsWith(";")
                        && !method.name.equals("toString")));
    }

    /** The handler of a rewritten synchronized method also covers its return, so the hook must run before the monitor is left. */
    private void beforeReturns(String name) {
        for (AbstractInsnNode exit : method.instructions.toArray()) {
            if (exit.getOpcode() >= Opcodes.IRETURN && exit.getOpcode() <= Opcodes.RETURN) {
                AbstractInsnNode previous = exit.getPrevious();
                code.before(previous != null && previous.getOpcode() == Opcodes.MONITOREXIT ? previous : exit,
                        new LdcInsnNode(className() + "." + method.name),
                        hook(HOOKS, name, "(Ljava/lang/String;)V"));
            }
        }
    }

    private String className() {
        return type.name.replace('/', '.');
    }

    private static MethodInsnNode hook(String owner, String name, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
}
