package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.ClassSites;
import dev.detsim.agent.rewrite.Fallbacks;
import dev.detsim.agent.rewrite.Gap;
import dev.detsim.agent.rewrite.JdbcHooks;
import dev.detsim.agent.rewrite.MethodReferences;
import dev.detsim.agent.rewrite.ObserverHooks;
import dev.detsim.agent.rewrite.ObserverHooks.Part;
import dev.detsim.agent.rewrite.PollingLoops;
import dev.detsim.agent.rewrite.RaceFallbacks;
import dev.detsim.agent.rewrite.RaceHooks;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Decides which scheduling points each method of a class gets, has them inserted, and notes those that are left out. */
final class ClassPoints {
    /** Instructions from which a method gets no points at plain memory by default: HotSpot compiles none above 8,000 bytes. */
    static final int LONG = 2_500;
    private final Site site;
    private final Request request;
    private final List<MethodNode> withPoints = new ArrayList<>();
    private final Set<String> gaps = new TreeSet<>();
    private String siteNames = "";

    /**
     * How a class is to be rewritten.
     *
     * @param level        the points of the class
     * @param part         what the class is to the project
     * @param earlyMonitors the names of the synchronized methods of the project's classes that were loaded before the agent
     * @param fallbacks    the methods that have been too large
     */
    record Request(AccessLevel level, Part part, Set<String> earlyMonitors, Fallbacks fallbacks) {
    }

    ClassPoints(Site site, Request request) {
        this.site = site;
        this.request = request;
    }

    /** Returns whether a class that is being loaded gets points. One that keeps its static state has none by default. */
    boolean areWanted() {
        return request.level() != AccessLevel.NONE && (!site.model().keptShared || request.level() == AccessLevel.KEPT);
    }

    /** Inserts the points into a class that is being loaded. Returns whether it has changed. */
    boolean insert() {
        if (areWanted()) {
            return insertAll();
        }
        // Most generated classes are proxies that only forward calls. Those are not worth a line in the summary.
        if (request.level() != AccessLevel.NONE
                && site.node().methods.stream().anyMatch(LibraryMethods::synchronizes)) {
            gaps.add(Gap.GENERATED.in(site.node().name));
        }
        return insertWithoutPoints();
    }

    /** Inserts the points into a class that was loaded before the agent. Returns whether it has changed. */
    boolean insertLate() {
        if (request.level() == AccessLevel.NONE) {
            return insertWithoutPoints();
        }
        EarlyCode early = new EarlyCode(site);
        boolean changed = insertAll();
        if (early.removeAdditions() || site.node().methods.stream().anyMatch(SynchronizedMethods::concerns)) {
            gaps.add(Gap.EARLY_IN_PART.in(site.node().name));
        }
        return changed;
    }

    private boolean insertWithoutPoints() {
        boolean changed = false;
        if (site.model().keptShared && request.level() == AccessLevel.NONE && request.fallbacks().allowPoints()) {
            for (MethodNode method : site.node().methods) {
                changed |=
                        method.instructions.size() <= LONG && PollingLoops.insertShared(site.node().name, method, site);
            }
        }
        return insertOrderHooks() || changed;
    }

    /** The monitors and volatile fields of a class without points still order threads, which the race detector must see. */
    private boolean insertOrderHooks() {
        if (!RaceHooks.ON || !request.fallbacks().allowPoints()) {
            return false;
        }
        boolean changed = false;
        for (MethodNode method : site.node().methods) {
            if (method.instructions.size() > 0 && hasRoom(method) && !method.name.equals(Names.CLINIT)
                    && !method.name.equals(Names.GET)
                    && request.fallbacks().raceHooks(method.name, method.desc) != RaceFallbacks.Hooks.NONE) {
                changed |= new RaceHooks(site.node(), method, RaceHooks.Watched.NOTHING, site::declaration, _ -> false)
                        .insert(new MethodReferences.Origin(method.name, 0));
            }
        }
        return changed;
    }

    private boolean hasRoom(MethodNode method) {
        Fallbacks.Step step = request.fallbacks().of(method.name, method.desc);
        return step != Fallbacks.Step.NO_POINTS && step != Fallbacks.Step.MINIMAL;
    }

    /** Returns the notes on points that were left out. */
    Set<String> gaps() {
        return gaps;
    }

    /** Returns the {@linkplain ClassSites#table names} of the inserted points. */
    String siteNames() {
        return siteNames;
    }

    private boolean insertAll() {
        if (!request.fallbacks().allowPoints()) {
            return false;
        }
        LibraryMethods library = new LibraryMethods(site.node());
        MethodReferences references = new MethodReferences(site.node());
        ClassRaceHooks races = new ClassRaceHooks(site, references, request.fallbacks(), library.isSynchronizing());
        boolean changed = references.rewrite();
        ClassSites names = new ClassSites(site.node());
        changed |= PointInserter.insert(site, names, method -> assignLevel(method, library), races);
        if (!request.earlyMonitors().isEmpty()) {
            for (MethodNode method : withPoints) {
                changed |= EarlyCode.insertPointsBeforeCalls(names.of(method, AccessLevel.SHARED), method,
                        request.earlyMonitors());
            }
        }
        if (site.node().methods.stream().anyMatch(method -> method.name.equals(Names.GET))) {
            names.addInitialization();
        }
        siteNames = names.table();
        for (MethodNode method : withPoints) {
            // The hooks must not make a method too large for its points.
            changed |= ObserverHooks.insert(site.node(), method,
                    method.instructions.size() <= LONG ? request.part() : Part.LIBRARY);
            changed |= JdbcHooks.insert(method, new Subtypes(site)::inheritsThrowingMethod);
        }
        return changed;
    }

    private AccessLevel assignLevel(MethodNode method, LibraryMethods library) {
        if (!hasRoom(method)) {
            return AccessLevel.NONE;
        }
        withPoints.add(method);
        AccessLevel level = request.level();
        if (request.fallbacks().of(method.name, method.desc) == Fallbacks.Step.NO_PLAIN_POINTS) {
            return level == AccessLevel.KEPT ? level : AccessLevel.SHARED;
        }
        if (level == AccessLevel.OWN && method.instructions.size() > LONG) {
            if (!initializesOnly(method, site.node().name)) {
                gaps.add(Gap.LONG.in(site.node().name, method.name));
            }
            return AccessLevel.SHARED;
        }
        return level == AccessLevel.SHARED && method.instructions.size() <= LONG && library.isLikelyShared(method)
                ? AccessLevel.LIBRARY : level;
    }

    /** Returns whether it is a static initializer that shares no plain memory. No other thread can use the fields of its own class yet, and those of
     * other classes that hold an object are mostly constants. */
    private static boolean initializesOnly(MethodNode method, String owner) {
        return (method.name.equals(Names.CLINIT) || method.name.equals(Names.INITIALIZER))
                && Stream.of(method.instructions.toArray())
                        .noneMatch(instruction -> instruction instanceof FieldInsnNode field
                                && !Names.held(field.owner).equals(owner)
                                && (field.getOpcode() == Opcodes.PUTSTATIC || field.getOpcode() == Opcodes.PUTFIELD
                                        || !field.desc.startsWith("L")));
    }
}
