package dev.detsim.agent.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.objectweb.asm.MethodTooLargeException;

/** The race detector's hooks that one class does without, so that it fits into a class file with all its other rewriting. */
public final class RaceFallbacks {
    private final String className;
    /** By name and descriptor. Methods that are absent have the hooks of the class. */
    private final Map<String, Hooks> methods = new TreeMap<>();
    private Hooks ofClass;

    /** The hooks that a method gets, in descending order of size. */
    public enum Hooks {
        /** Those for memory accesses, calls and synchronization. */
        ALL,
        /** Only those for synchronization. */
        ORDER,
        /** None. */
        NONE;

        private Hooks fewer() {
            return this == ALL ? ORDER : NONE;
        }

        private Gap gap() {
            return this == ORDER ? Gap.NO_RACE_ACCESSES : Gap.NO_RACE_HOOKS;
        }
    }

    RaceFallbacks(String className, Hooks ofClass) {
        this.className = className;
        this.ofClass = ofClass;
    }

    Hooks of(String name, String descriptor) {
        Hooks own = methods.isEmpty() ? ofClass : methods.getOrDefault(name + descriptor, ofClass);
        return own.compareTo(ofClass) > 0 ? own : ofClass;
    }

    /** A method without hooks can be too large as well, because the constants of other methods' hooks widen its {@code ldc} instructions. */
    void reduce(MethodTooLargeException e) {
        Hooks hooks = of(e.getMethodName(), e.getDescriptor());
        if (hooks == Hooks.NONE) {
            reduceClass(e);
        } else {
            methods.put(e.getMethodName() + e.getDescriptor(), hooks.fewer());
        }
    }

    void reduceClass(RuntimeException tooLarge) {
        if (ofClass == Hooks.NONE) {
            throw new IllegalStateException("it is too large even without the race detector's hooks", tooLarge);
        }
        ofClass = ofClass.fewer();
    }

    List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        methods.forEach((method, hooks) -> {
            if (hooks.compareTo(ofClass) > 0) {
                gaps.add(hooks.gap().in(className, method.substring(0, method.indexOf('('))));
            }
        });
        if (ofClass != Hooks.ALL) {
            gaps.add(ofClass.gap().in(className));
        }
        return gaps;
    }
}
