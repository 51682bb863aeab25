package java.lang;

import dev.detsim.hooks.Nullable;

/** A hash table from objects to their {@link DetsimShadow}s. Each object must have its identity hash code already. */
final class DetsimShadowTable {
    private DetsimShadow[] slots = new DetsimShadow[1 << 8];
    private int size;

    int size() {
        return size;
    }

    @Nullable
    DetsimShadow find(Object o, int hash) {
        DetsimShadow shadow = slots[hash & slots.length - 1];
        while (shadow != null && !(shadow.hash == hash && shadow.refersTo(o))) {
            shadow = shadow.next;
        }
        return shadow;
    }

    /** Removes and returns the shadow of an object; null if it has none. */
    @Nullable
    DetsimShadow remove(Object o, int hash) {
        DetsimShadow found = find(o, hash);
        DetsimShadow previous = slots[hash & slots.length - 1];
        if (found != null && previous == found) {
            slots[hash & slots.length - 1] = found.next;
        } else if (found != null) {
            while (previous.next != found) {
                previous = previous.next;
            }
            previous.next = found.next;
        }
        return found;
    }

    void add(DetsimShadow shadow) {
        if (++size > slots.length) {
            DetsimShadow[] old = slots;
            slots = new DetsimShadow[old.length * 4];
            for (DetsimShadow first : old) {
                for (DetsimShadow moved = first; moved != null;) {
                    DetsimShadow next = moved.next;
                    link(moved);
                    moved = next;
                }
            }
        }
        link(shadow);
    }

    private void link(DetsimShadow shadow) {
        int slot = shadow.hash & slots.length - 1;
        shadow.next = slots[slot];
        slots[slot] = shadow;
    }
}
