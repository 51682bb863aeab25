package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.SiteIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Scheduling points for classes that were loaded before the agent. The JVM lets the agent change the code of such a
 * class, but not its modifiers, its interfaces or its list of methods.
 */
final class EarlyCode {
    private final Site site;
    private final int methods;
    private final List<String> interfaces;
    private final List<Runnable> undo = new ArrayList<>();

    /** Remembers the methods and call sites of a class before points are inserted. */
    EarlyCode(Site site) {
        this.site = site;
        methods = site.node().methods.size();
        interfaces = List.copyOf(site.node().interfaces);
        for (MethodNode method : site.node().methods) {
            for (AbstractInsnNode i : method.instructions) {
                if (i instanceof InvokeDynamicInsnNode call) {
                    Object[] arguments = call.bsmArgs.clone();
                    String descriptor = call.desc;
                    undo.add(() -> {
                        call.bsmArgs = arguments;
                        call.desc = descriptor;
                    });
                }
            }
        }
    }

    /** Restores the interfaces, and the method references that were turned into new methods: {@link LambdaPoints} covers those. Returns whether an interface had been added. */
    boolean removeAdditions() {
        boolean any = !interfaces.equals(site.node().interfaces);
        site.node().interfaces = new ArrayList<>(interfaces);
        site.node().methods.subList(methods, site.node().methods.size()).clear();
        undo.forEach(Runnable::run);
        return any;
    }

    /**
     * Inserts a point before each call of a method with one of these names. A synchronized method of an early class enters its monitor
     * before its first instruction, so the point has to be in the caller. Returns whether there are such calls.
     */
    static boolean insertPointsBeforeCalls(SiteIds sites, MethodNode method, Set<String> names) {
        boolean changed = false;
        for (AbstractInsnNode i : method.instructions.toArray()) {
            if (i instanceof MethodInsnNode call && names.contains(call.name) && !PureMembers.isJdk(call.owner)) {
                method.instructions.insertBefore(call, new LdcInsnNode(sites.next(call)));
                method.instructions.insertBefore(call,
                        new MethodInsnNode(Opcodes.INVOKESTATIC, "java/lang/DetsimAccessPoints", "access", "(I)V"));
                changed = true;
            }
        }
        return changed;
    }
}
