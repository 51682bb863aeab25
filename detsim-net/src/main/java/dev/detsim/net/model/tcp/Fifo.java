package dev.detsim.net.model.tcp;

import dev.detsim.net.model.rule.Journey;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A first-in, first-out queue of records of four numbers, without an object for each. */
final class Fifo {
    private static final int WIDTH = 4;
    private static final long[] NONE = {};
    private long[] slots = NONE;
    /** The packet of each record, as the rules have seen it; null until there is one. */
    private @Nullable Journey @Nullable [] packets;
    private int head;
    private int size;

    boolean isEmpty() {
        return size == 0;
    }

    void add(long first, long second, long third, long fourth) {
        if ((size + 1) * WIDTH > slots.length) {
            grow();
        }
        int at = slot(size++);
        slots[at] = first;
        slots[at + 1] = second;
        slots[at + 2] = third;
        slots[at + 3] = fourth;
        keep(at, null);
    }

    /** Adds a record that stands for a packet. */
    void add(long first, long second, long third, long fourth, @Nullable Journey packet) {
        add(first, second, third, fourth);
        keep(slot(size - 1), packet);
    }

    /** Returns the packet of the oldest record. */
    @Nullable
    Journey packet() {
        return packets == null ? null : packets[head / WIDTH];
    }

    /** Sets the packet of the oldest record. */
    void packet(@Nullable Journey packet) {
        keep(head, packet);
    }

    /** Returns the packet of the newest record. */
    @Nullable
    Journey newestPacket() {
        return packets == null ? null : packets[slot(size - 1) / WIDTH];
    }

    private void keep(int slot, @Nullable Journey packet) {
        if (packets == null && packet != null) {
            packets = new Journey[slots.length / WIDTH];
        }
        if (packets != null) {
            packets[slot / WIDTH] = packet;
        }
    }

    /** A number of the oldest record: 0, 1, 2 or 3. */
    long peek(int field) {
        return slots[head + field];
    }

    /** A number of the newest record. */
    long peekNewest(int field) {
        return slots[slot(size - 1) + field];
    }

    /** Drops the newest record. */
    void removeNewest() {
        size--;
    }

    /** Drops the oldest record. */
    void remove() {
        head = slot(1);
        size--;
    }

    private int slot(int record) {
        return (head + record * WIDTH) & (slots.length - 1);
    }

    private void grow() {
        long[] larger =
                Arrays.copyOf(Arrays.copyOfRange(slots, head, slots.length), Math.max(8 * WIDTH, slots.length * 2));
        System.arraycopy(slots, 0, larger, slots.length - head, head);
        if (packets != null) {
            @Nullable
            Journey[] more = new Journey[larger.length / WIDTH];
            for (int i = 0; i < size; i++) {
                more[i] = packets[slot(i) / WIDTH];
            }
            packets = more;
        }
        slots = larger;
        head = 0;
    }
}
