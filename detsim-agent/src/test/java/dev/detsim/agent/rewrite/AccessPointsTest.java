package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.util.Printer;

/** Before which instructions there is a point, on each level. */
class AccessPointsTest {
    /** What is looked at: each method has one kind of access. */
    @SuppressWarnings("unused")
    private static final class Accesses {
        private volatile long shown;
        private int plain;
        private final int fixed = Integer.parseInt("7");
        private final int[] numbers = new int[1];

        private Accesses(int plain) {
            this.plain = plain;
        }

        private void volatiles() {
            shown = shown + 1;
        }

        private int fields() {
            return plain + fixed;
        }

        private void elements() {
            numbers[0] = numbers[0] + 1;
        }

        private static void monitor(Object lock) {
            synchronized (lock) {
                lock.hashCode();
            }
        }

        private static void locks(Lock lock, AtomicInteger number) {
            lock.lock();
            number.incrementAndGet();
            lock.unlock();
        }

        private static void maps(ConcurrentMap<String, Long> concurrent, Map<String, Long> any,
                HashMap<String, Long> plain) {
            concurrent.put("a", 1L);
            any.replace("a", 1L, 2L);
            plain.clear();
        }
    }

    private static List<String> points(String name, AccessLevel level) {
        ClassNode type = new ClassNode();
        try {
            new ClassReader(Accesses.class.getName()).accept(type, 0);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        MethodNode method = type.methods.stream().filter(m -> m.name.equals(name)).findFirst().orElseThrow();
        new AccessPoints(method, level, new ClassSites(type).of(method, level),
                access -> type.fields.stream().filter(f -> f.name.equals(access.name))
                        .findFirst().orElseThrow().access,
                _ -> false).insert();
        List<String> points = new ArrayList<>();
        for (AbstractInsnNode i : method.instructions) {
            if (i instanceof MethodInsnNode call && call.owner.equals("java/lang/DetsimAccessPoints")) {
                points.add(call.name + " before " + next(call));
            }
        }
        return points;
    }

    /** The next instruction that neither loads an argument nor clears its variable. */
    private static String next(AbstractInsnNode point) {
        AbstractInsnNode i = point.getNext();
        while (i.getOpcode() < 0 || i.getOpcode() >= Opcodes.ILOAD && i.getOpcode() <= Opcodes.ALOAD
                || i.getOpcode() == Opcodes.ACONST_NULL || i.getOpcode() == Opcodes.ASTORE) {
            i = i.getNext();
        }
        return i instanceof MethodInsnNode call ? call.name
                : i instanceof FieldInsnNode field ? Printer.OPCODES[i.getOpcode()] + " " + field.name
                        : Printer.OPCODES[i.getOpcode()];
    }

    @Test
    void whatProgramsUseToShareHasPoints() {
        assertThat(points("volatiles", AccessLevel.SHARED)).containsExactly("access before GETFIELD shown",
                "access before PUTFIELD shown");
        assertThat(points("monitor", AccessLevel.SHARED)).containsExactly("access before MONITORENTER");
        assertThat(points("locks", AccessLevel.SHARED)).containsExactly("access before lock",
                "access before incrementAndGet");
        assertThat(points("maps", AccessLevel.SHARED)).containsExactly("access before put", "call before replace");
        assertThat(points("fields", AccessLevel.SHARED)).isEmpty();
        assertThat(points("elements", AccessLevel.SHARED)).isEmpty();
    }

    @Test
    void inOwnClassesPlainMemoryHasPointsOfItsOwn() {
        assertThat(points("fields", AccessLevel.OWN)).containsExactly("plain before GETFIELD plain");
        assertThat(points("elements", AccessLevel.OWN)).contains("plain before IALOAD", "plain before IASTORE");
        assertThat(points("volatiles", AccessLevel.OWN)).containsExactly("access before GETFIELD shown",
                "access before PUTFIELD shown");
        assertThat(points("maps", AccessLevel.OWN)).containsExactly("receiver before LDC", "access before put",
                "ownCall before replace",
                "plainCall before clear");
    }

    @Test
    void whatAConstructorIsGivenIsSeenByNobodyElse() {
        assertThat(points("<init>", AccessLevel.OWN)).containsExactly("plain before PUTFIELD fixed",
                "plain before PUTFIELD numbers");
    }

    @Test
    void onRequestAllMemoryHas() {
        assertThat(points("fields", AccessLevel.MEMORY)).containsExactly("access before GETFIELD plain");
        assertThat(points("<init>", AccessLevel.MEMORY)).containsExactly("access before PUTFIELD fixed",
                "access before PUTFIELD numbers", "access before PUTFIELD plain");
        assertThat(points("elements", AccessLevel.MEMORY)).containsExactly("access before IALOAD",
                "access before IASTORE");
        assertThat(points("maps", AccessLevel.MEMORY)).containsExactly("receiver before LDC", "access before put",
                "receiver before LDC", "access before replace",
                "access before clear");
    }
}
