package dev.detsim.agent.statics;

import dev.detsim.agent.rewrite.AccessLevel;
import dev.detsim.agent.rewrite.DeclaredField;
import dev.detsim.agent.rewrite.Fallbacks;
import dev.detsim.agent.rewrite.MethodReferences;
import dev.detsim.agent.rewrite.RaceFallbacks.Hooks;
import dev.detsim.agent.rewrite.RaceHooks;
import dev.detsim.agent.rewrite.RaceHooks.Watched;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FieldNode;
import org.objectweb.asm.tree.MethodNode;

/** Decides which accesses of a class with scheduling points the race detector sees, and inserts its hooks. */
final class ClassRaceHooks {
    private final Site site;
    private final MethodReferences references;
    private final Fallbacks fallbacks;
    private final boolean synchronizes;

    ClassRaceHooks(Site site, MethodReferences references, Fallbacks fallbacks, boolean synchronizes) {
        this.site = site;
        this.references = references;
        this.fallbacks = fallbacks;
        this.synchronizes = synchronizes;
    }

    /** Inserts the hooks into a method that has its points, and returns whether the class has changed. */
    boolean insert(MethodNode method, AccessLevel level, Predicate<AbstractInsnNode> isProbe) {
        return fallbacks.raceHooks(method.name, method.desc) != Hooks.NONE
                && new RaceHooks(site.node(), method, watched(method, level), this::declaration, isProbe)
                        .insert(references.originOf(method));
    }

    private DeclaredField declaration(FieldInsnNode field) {
        DeclaredField declared = site.declaration(field);
        return new DeclaredField(declared.owner(), declared.name(), declared.access(), isOverloaded(field));
    }

    /** Returns whether the nearest class that declares a field with this name declares one with another type. */
    private boolean isOverloaded(FieldInsnNode field) {
        for (ClassModel type = site.classOf(Names.held(field.owner)); type != null; type =
                site.facts().classes().superOf(type)) {
            List<FieldNode> named = Stream.concat(type.instanceFields.stream(), type.statics.values().stream())
                    .filter(other -> other.name.equals(field.name)).toList();
            if (!named.isEmpty()) {
                return named.stream().anyMatch(other -> !other.desc.equals(field.desc));
            }
        }
        return false;
    }

    private Watched watched(MethodNode method, AccessLevel level) {
        if (fallbacks.raceHooks(method.name, method.desc) == Hooks.ORDER) {
            return Watched.NOTHING;
        }
        if (level == AccessLevel.OWN || level == AccessLevel.MEMORY) {
            return Watched.ALL;
        }
        return level == AccessLevel.KEPT || fallbacks.of(method.name, method.desc) != Fallbacks.Step.FULL
                ? Watched.NOTHING
                : synchronizes ? Watched.PUBLICATIONS : Watched.NUMBERS;
    }
}
