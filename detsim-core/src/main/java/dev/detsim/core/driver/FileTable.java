package dev.detsim.core.driver;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The descriptors of the files, directories, sockets, pipes and selectors that a process has open, of as many as {@code ulimit -Hn} allows. */
public final class FileTable {
    /** The target of a socket's descriptor. */
    public static final IntFunction<String> SOCKET = number -> "socket:[" + number + "]";
    /** The target of a pipe's descriptor. */
    public static final IntFunction<String> PIPE = number -> "pipe:[" + number + "]";
    /** The number of standard streams, which have the first descriptors and do not count towards the limit. */
    private static final int STANDARD = 3;

    private final int most;
    private final Runnable onFull;
    private final BitSet used = new BitSet();
    /** What each descriptor leads to, as {@code /proc} shows it; null for a free one. */
    private final List<@Nullable IntFunction<String>> targets = new ArrayList<>();
    private int open;
    private boolean told;

    /** Nothing is open, and any number may be. */
    public FileTable() {
        this(Integer.MAX_VALUE, () -> {});
    }

    /** Nothing is open, and {@code most} may be; {@code onFull} is called when the process first wants more. */
    public FileTable(int most, Runnable onFull) {
        this.most = most;
        this.onFull = onFull;
    }

    /** Whether the process may open another one. */
    public boolean hasRoom() {
        if (open >= most && !told) {
            told = true;
            onFull.run();
        }
        return open < most;
    }

    /** Takes the lowest free descriptor, and returns its number. */
    public int opened(IntFunction<String> target) {
        int index = used.nextClearBit(0);
        used.set(index);
        if (index == targets.size()) {
            targets.add(null);
        }
        targets.set(index, target);
        open++;
        return STANDARD + index;
    }

    /** Frees a descriptor. */
    public void closed(int number) {
        if (used.get(number - STANDARD)) {
            used.clear(number - STANDARD);
            targets.set(number - STANDARD, null);
            open--;
        }
    }

    /** Returns the number of open descriptors, including those of the standard streams. */
    public int count() {
        return STANDARD + open;
    }

    /** Returns the open descriptors in ascending order. */
    public IntStream numbers() {
        return IntStream.concat(IntStream.range(0, STANDARD), used.stream().map(index -> STANDARD + index));
    }

    /** Returns a file's path, or a text such as {@code socket:[7]}; null if the descriptor is not open. */
    public @Nullable String target(int number) {
        if (number < STANDARD) {
            return PIPE.apply(number);
        }
        IntFunction<String> target = number - STANDARD < targets.size() ? targets.get(number - STANDARD) : null;
        return target == null ? null : target.apply(number);
    }
}
