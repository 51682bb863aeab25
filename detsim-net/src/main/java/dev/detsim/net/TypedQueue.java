package dev.detsim.net;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A queue whose elements are filed under classes. Taking the oldest one of a type does not get slower with the number of elements. */
final class TypedQueue<E> {
    /** A list, because a hash table would give identity hash codes to the classes. */
    private final List<Lane<E>> lanes = new ArrayList<>();
    private long added;

    private record Entry<E>(long number, E element) {
    }

    private record Lane<E>(Class<?> type, Deque<Entry<E>> entries) {
    }

    void add(Class<?> type, E element) {
        lane(type).entries.add(new Entry<>(added++, element));
    }

    private Lane<E> lane(Class<?> type) {
        for (Lane<E> lane : lanes) {
            if (lane.type == type) {
                return lane;
            }
        }
        lanes.add(new Lane<>(type, new ArrayDeque<>()));
        return lanes.getLast();
    }

    /** Removes the oldest element that is filed under {@code type} or a subtype; null if there is none. */
    @Nullable
    E poll(Class<?> type) {
        Deque<Entry<E>> oldest = null;
        for (Lane<E> lane : lanes) {
            if (!lane.entries.isEmpty() && type.isAssignableFrom(lane.type)
                    && (oldest == null || lane.entries.getFirst().number < oldest.getFirst().number)) {
                oldest = lane.entries;
            }
        }
        return oldest == null ? null : oldest.removeFirst().element;
    }
}
