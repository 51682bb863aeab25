package dev.detsim.agent.start;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the notes in {@code DetsimClasses.gaps} to the classes that the running build uses. A JVM makes such a note when it loads a class,
 * and a daemon loads a library only once. The methods of a class with a note therefore report when a later build calls them.
 */
final class LibraryNotes {
    private final Set<String> gaps;
    /** The notes on the whole JVM, which every build gets. */
    private final Set<String> lasting;
    /** The binary names of the classes that report calls. The index identifies a class in those calls. */
    private final List<String> names = new ArrayList<>();
    private final List<List<String>> notes = new ArrayList<>();

    LibraryNotes(Set<String> gaps) {
        this.gaps = gaps;
        lasting = Set.copyOf(gaps);
    }

    /** Takes a rewritten class that outlives the build, and adds the calls. Returns null if the class has no note. */
    byte @Nullable [] watched(String internalName, byte[] classFile) {
        String name = internalName.replace('/', '.');
        var own = new ArrayList<String>();
        for (String note : gaps) {
            String subject = note.substring(note.indexOf('\n') + 1);
            if (subject.equals(name) || subject.startsWith(name.concat("."))) {
                own.add(note);
            }
        }
        return own.isEmpty() ? null : DaemonCalls.onEachCall(register(name, own), classFile);
    }

    private synchronized int register(String name, List<String> own) {
        if (!names.contains(name)) {
            names.add(name);
            notes.add(own);
        }
        return names.indexOf(name);
    }

    /** Gives the running build the notes on a class. */
    synchronized void repeat(int index) {
        gaps.addAll(notes.get(index));
    }

    /** Drops the notes of a build, and returns the number of classes that report calls. */
    synchronized int endBuild() {
        gaps.retainAll(lasting);
        return names.size();
    }
}
