package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.AccessPoints;
import dev.detsim.agent.rewrite.CallPoints;
import dev.detsim.agent.rewrite.ClassSites;
import dev.detsim.agent.rewrite.LogCalls;
import dev.detsim.agent.rewrite.PollingLoops;
import dev.detsim.agent.rewrite.RaceHooks;
import dev.detsim.agent.rewrite.SiteIds;
import dev.detsim.agent.rewrite.WorkCounters;
import java.util.ArrayList;
import java.util.function.Function;
import java.util.function.Predicate;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts the scheduling points and the race detector's hooks into the methods of one class. */
final class PointInserter {
    private static final int WITHOUT_CODE = Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT;
    private static final String MARKER = "java/lang/DetsimInheritedCalls";

    private PointInserter() {
    }

    /**
     * Inserts the points, and returns whether the class has changed.
     *
     * @param levels returns the level of a method. It is called once for each method that can have points, before they are inserted
     */
    static boolean insert(Site site, ClassSites names, Function<MethodNode, AccessLevel> levels, ClassRaceHooks races) {
        boolean changed = false;
        Callees callees = new Callees(site::classOf);
        if (callees.implementsByInheritance(site.model()) && !site.node().interfaces.contains(MARKER)) {
            site.node().interfaces.add(MARKER);
            changed = true;
        }
        boolean hasRaceHooks = false;
        var counters = new ArrayList<WorkCounters>();
        for (MethodNode method : site.node().methods.toArray(MethodNode[]::new)) {
            AccessLevel level = hasPoints(method) ? levels.apply(method) : AccessLevel.NONE;
            if (level != AccessLevel.NONE) {
                Predicate<AbstractInsnNode> isProbe = Probes.of(method)::have;
                SiteIds sites = names.of(method, level);
                changed |= PollingLoops.insert(site.node().name, method, site);
                changed |= new AccessPoints(method, level, sites, site::modifiers, isProbe).insert();
                changed |=
                        !listsConstants(site, method)
                                && new CallPoints(method, level, sites, callees::of).insertRemaining();
                if (method.instructions.size() <= ClassPoints.LONG && !listsConstants(site, method)) {
                    counters.add(new WorkCounters(method, level,
                            i -> i instanceof MethodInsnNode call && !Probes.isInit(call.name)));
                }
                hasRaceHooks |= RaceHooks.ON && races.insert(method, level, isProbe);
                LogCalls.markSites(site.node().name, method, level, sites::contains);
            }
        }
        if (changed) {
            counters.forEach(WorkCounters::insert); // They are not worth rewriting a class that has no points.
        }
        return changed || hasRaceHooks;
    }

    /** The JDK calls an enum's {@code values()} once in a JVM and keeps the result, so only the first world would see a point there. */
    private static boolean listsConstants(Site site, MethodNode method) {
        return site.model().isEnum() && method.name.equals("values") && method.desc.startsWith("()");
    }

    /** Excludes the JVM's initialiser, which only the first process runs, and methods that detsim or a coverage tool added. */
    private static boolean hasPoints(MethodNode method) {
        return (method.access & WITHOUT_CODE) == 0 && !method.name.equals(Names.CLINIT)
                && !method.name.equals(Names.GET) && !Probes.isInit(method.name);
    }
}
