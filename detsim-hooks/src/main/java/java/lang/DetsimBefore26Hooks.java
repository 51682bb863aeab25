package java.lang;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The hooks of what JDK 25 has, and later versions have otherwise. */
public final class DetsimBefore26Hooks {
    private DetsimBefore26Hooks() {
    }

    /** Before the return of {@code Reference}'s constructor; the cleaners of direct buffers only free memory. */
    public static void retain(Object reference, Object referent, Object queue) {
        if (!(reference instanceof jdk.internal.ref.Cleaner)) {
            DetsimEnvironmentHooks.retain(reference, referent, queue);
        }
    }

    /** Sorts the entries of a directory of the runtime image by name, in a world. */
    public static List<Object> inOrderOfNames(List<Object> entries) {
        if (!DetsimMode.inWorld()) {
            return entries;
        }
        var sorted = new TreeMap<String, Object>();
        for (Object entry : entries.toArray()) { // Another world may be adding to the list.
            sorted.put(entry.toString(), entry);
        }
        return new ArrayList<>(sorted.values());
    }
}
