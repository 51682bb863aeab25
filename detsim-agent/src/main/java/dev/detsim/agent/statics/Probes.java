package dev.detsim.agent.statics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The code that JaCoCo's agent, which measures coverage, has put into an initialiser before. At the beginning it stores
 * the class's array of probes in a variable; a probe stores {@code true} in that array. Probes belong to no process.
 */
public final class Probes {
    private static final String INIT = "$jacocoInit";
    private static final String DATA = "$jacocoData";
    private final List<AbstractInsnNode> prologue;
    private final Set<AbstractInsnNode> parts = new HashSet<>();

    private Probes(List<AbstractInsnNode> prologue) {
        this.prologue = prologue;
    }

    /** The probes of an initialiser; none if JaCoCo's agent has not seen it. */
    static Probes of(MethodNode initializer) {
        List<AbstractInsnNode> prologue = prologue(initializer);
        Probes probes = new Probes(prologue);
        if (prologue.isEmpty() || !(prologue.getLast() instanceof VarInsnNode store)) {
            return probes;
        }
        for (AbstractInsnNode i : initializer.instructions) {
            if (i.getOpcode() == Opcodes.ALOAD && i instanceof VarInsnNode load && load.var == store.var) {
                probes.addProbe(load);
            }
        }
        return probes;
    }

    /**
     * The instructions that store the array. Since version 55 of class files it is a dynamic constant of type Object,
     * before that the result of a call.
     */
    private static List<AbstractInsnNode> prologue(MethodNode initializer) {
        List<AbstractInsnNode> prologue = new ArrayList<>();
        for (AbstractInsnNode i : initializer.instructions) {
            // The code that fetches a process's static fields may come first.
            if (i.getOpcode() >= 0 && (!prologue.isEmpty() || loadsArray(i))) {
                prologue.add(i);
            }
            if (i.getOpcode() == Opcodes.ASTORE && !prologue.isEmpty()) {
                return prologue;
            }
            if (prologue.size() > 2) {
                return List.of();
            }
        }
        return List.of();
    }

    private static boolean loadsArray(AbstractInsnNode i) {
        return i instanceof LdcInsnNode constant && constant.cst instanceof ConstantDynamic array && isArray(array)
                || i instanceof MethodInsnNode call && isInit(call.name);
    }

    /** Returns whether a dynamic constant is the array. */
    public static boolean isArray(ConstantDynamic constant) {
        return constant.getName().equals(DATA);
    }

    /** Whether a method of the class is the one that finds the array. */
    public static boolean isInit(String method) {
        return method.equals(INIT);
    }

    /** The array, the number of the probe, {@code true}, the store. */
    private void addProbe(AbstractInsnNode load) {
        AbstractInsnNode i = load;
        parts.add(i);
        while (i.getOpcode() != Opcodes.BASTORE) {
            i = i.getNext();
            parts.add(i);
        }
    }

    boolean areThere() {
        return !prologue.isEmpty();
    }

    /** Whether an instruction is part of a probe. */
    boolean have(AbstractInsnNode instruction) {
        return parts.contains(instruction);
    }

    /** Whether what a frame says of local variables is nothing but the array. */
    boolean areAllOf(List<Object> locals) {
        return areThere() && locals.stream().allMatch(l -> l.equals("[Z") || l.equals(Opcodes.TOP));
    }

    /** Has a method begin as the initialiser does. */
    void begin(InsnList code) {
        prologue.forEach(i -> code.add(i.clone(new HashMap<>())));
    }
}
