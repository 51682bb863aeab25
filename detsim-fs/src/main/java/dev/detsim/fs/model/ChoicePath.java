package dev.detsim.fs.model;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A sequence of the choices of a power failure. It can replay them, record those of another source, or step through all of them. */
public final class ChoicePath implements Chance {
    /** The offset from the lowest value and the highest offset, for each choice that has more than one value. */
    private final List<int[]> choices = new ArrayList<>();
    private int position;

    /** Returns the path with this {@link #name}. */
    public static ChoicePath named(String name) {
        var path = new ChoicePath();
        Stream.of(name.split("\\.")).forEach(offset -> path.choices.add(new int[] {Integer.parseInt(offset), 0}));
        return path;
    }

    /** Returns a source that takes its choices from another one, and appends them to this path. */
    Chance recording(Chance source) {
        return new Chance() {
            @Override
            public int between(int low, int high) {
                int value = source.between(low, high);
                if (low < high) {
                    choices.add(new int[] {value - low, high - low});
                }
                return value;
            }

            @Override
            public Chance ofPages() {
                return recording(source.ofPages());
            }
        };
    }

    /** Takes the next choice of the path, or the lowest value after its end. */
    @Override
    public int between(int low, int high) {
        if (low == high) {
            return low;
        }
        if (position == choices.size()) {
            choices.add(new int[] {0, high - low});
        }
        return low + Math.min(choices.get(position++)[0], high - low);
    }

    /** Moves to the next path in depth-first order, and returns false if there is none. */
    public boolean next() {
        position = 0;
        while (!choices.isEmpty() && choices.getLast()[0] >= choices.getLast()[1]) {
            choices.removeLast();
        }
        if (!choices.isEmpty()) {
            choices.getLast()[0]++;
        }
        return !choices.isEmpty();
    }

    List<Integer> offsets() {
        return choices.stream().map(choice -> choice[0]).toList();
    }

    /** Returns the name of a path in plans, such as {@code 3.0.1}. */
    static String name(List<Integer> offsets) {
        int end = offsets.size();
        while (end > 0 && offsets.get(end - 1) == 0) {
            end--;
        }
        return end == 0 ? "0" : offsets.subList(0, end).stream().map(String::valueOf).collect(Collectors.joining("."));
    }
}
