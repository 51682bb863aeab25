package dev.detsim.core.run;

import java.util.List;

/**
 * The classes of the class path that were loaded before the agent came, if that was not there from the start. It can rewrite them
 * less than others, so that a run depends on which they are: another JVM loads the same ones before its agent comes.
 */
public final class EarlyClasses {
    private static volatile List<String> names = List.of();

    private EarlyClasses() {
    }

    /** Their names, sorted; none if the agent was there from the start. */
    public static List<String> names() {
        return names;
    }

    static boolean exist() {
        return !DetsimClasses.early.isEmpty();
    }

    /** To be called when the agent has come late. */
    static void note() {
        names = DetsimClasses.early.stream().map(name -> name.replace('/', '.')).sorted().toList();
    }

    /** Loads those of another JVM, and initialises none. What that one has made at run time cannot be found. */
    public static void load(List<String> others) {
        for (String name : others) {
            try {
                Class.forName(name, false, EarlyClasses.class.getClassLoader());
            } catch (ClassNotFoundException | LinkageError made) {
                continue;
            }
        }
    }
}
