package java.lang;

import java.util.Arrays;
import java.util.List;

/** The latest assertion errors that the threads of a world have created, whether or not they were caught. */
public final class DetsimAssertions {
    private static final int KEPT = 256;

    private AssertionError[] latest = {};
    private long count;

    DetsimAssertions() {
    }

    void add(AssertionError error) {
        if (count == 0) {
            latest = new AssertionError[KEPT];
        }
        latest[(int) (count++ % KEPT)] = error;
    }

    /** Returns the errors. Call it in real mode. */
    public List<AssertionError> list() {
        return List.of(Arrays.copyOf(latest, (int) Math.min(count, KEPT)));
    }

    /** Forgets the errors so far. */
    public void clear() {
        count = 0;
    }
}
