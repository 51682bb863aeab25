package dev.detsim.ci;

import java.util.List;
import java.util.Map;

/**
 * A class that Surefire runs by default.
 *
 * @param module the directory of its Maven module, relative to the root
 * @param name   its qualified name
 * @param file   the path of its source, relative to the root
 */
record TestClass(String module, String name, String file, Map<String, Tier> tiers) {
    /** Returns the name that identifies the class in the whole repository. */
    String id() {
        return module + ":" + name;
    }

    List<String> methods(Tier tier) {
        return tiers.keySet().stream().filter(method -> tiers.get(method) == tier).toList();
    }

    boolean hasSlowTests() {
        return tiers.containsValue(Tier.SLOW);
    }

    /** Returns whether a qualified class name ends with a given name, with or without a part of its package. */
    static boolean isNamed(String qualified, String name) {
        return ("." + qualified).endsWith("." + name);
    }
}
