package dev.detsim.agent.statics;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Selects the methods of a library class that get scheduling points at plain memory. Most library code, such as a parser, is used by one
 * thread at a time, and points would only slow it down.
 */
final class LibraryMethods {
    private static final List<String> CONCURRENT = List.of("java/util/concurrent/atomic/",
            "java/util/concurrent/locks/", "java/util/concurrent/Concurrent");

    /** Types that look like stateless helpers, so that programmers keep them in fields and share them by mistake. */
    private static final Set<String> UNSAFE_HELPERS = Set.of("Ljava/text/DateFormat;", "Ljava/text/SimpleDateFormat;",
            "Ljava/text/NumberFormat;", "Ljava/text/DecimalFormat;", "Ljava/util/Calendar;",
            "Ljava/util/regex/Matcher;");

    private final boolean synchronizes;
    private final boolean isSuspect;

    LibraryMethods(ClassNode type) {
        synchronizes = type.fields.stream().anyMatch(field -> (field.access & Opcodes.ACC_VOLATILE) != 0)
                || type.methods.stream().anyMatch(LibraryMethods::synchronizes);
        isSuspect = synchronizes || type.fields.stream().anyMatch(field -> UNSAFE_HELPERS.contains(field.desc));
    }

    /** Returns whether the class has a volatile field, or a method that synchronizes. */
    boolean isSynchronizing() {
        return synchronizes;
    }

    /** Returns whether the method's class synchronizes or keeps an unsafe helper, or the method initializes a field lazily. */
    boolean isLikelyShared(MethodNode method) {
        return isSuspect || initializesLazily(method);
    }

    /** Returns whether a method uses a monitor, a lock, an atomic variable or a concurrent collection. */
    static boolean synchronizes(MethodNode method) {
        for (AbstractInsnNode i : method.instructions) {
            if (i.getOpcode() == Opcodes.MONITORENTER || (i instanceof MethodInsnNode call
                    && call.getOpcode() != Opcodes.INVOKESPECIAL && !call.name.equals(method.name)
                    && CONCURRENT.stream().anyMatch(call.owner::startsWith))) {
                return true;
            }
        }
        return SynchronizedMethods.concerns(method);
    }

    /** Returns whether a method compares a field with null, and later writes it. */
    private static boolean initializesLazily(MethodNode method) {
        Set<String> compared = new HashSet<>();
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof FieldInsnNode field) {
                int next = field.getNext().getOpcode();
                if (field.getOpcode() == Opcodes.PUTFIELD || field.getOpcode() == Opcodes.PUTSTATIC) {
                    if (compared.contains(field.name)) {
                        return true;
                    }
                } else if (next == Opcodes.IFNULL || next == Opcodes.IFNONNULL) {
                    compared.add(field.name);
                }
            }
        }
        return false;
    }
}
