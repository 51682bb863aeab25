package java.lang;

import dev.detsim.hooks.Nullable;

/** A hash table from objects to their {@link DetsimShadow}s. Each object must have its identity hash code already. */
final class DetsimShadowTable {
    private DetsimShadow[] slots = new DetsimShadow[1 << 8];
    private int size;

    int size() {
        return size;
    }

    /** Compares with {@code get}, because {@code refersTo} is a native call in code that C1 has compiled. */
    @Nullable
    DetsimShadow find(Object o, int hash) {
        DetsimShadow shadow = slots[hash & slots.length - 1];
        while (shadow != null && !(shadow.hash == hash && shadow.get() == o)) {
            shadow = shadow.next;
        }
        return shadow;
    }

    /** Removes and returns the shadow of an object; null if it has none. */
    @Nullable
    DetsimShadow remove(Object o, int hash) {
        DetsimShadow previous = null;
        for (DetsimShadow shadow = slots[hash & slots.length - 1]; shadow != null; shadow = shadow.next) {
            if (shadow.hash == hash && shadow.get() == o) {
                if (previous == null) {
                    slots[hash & slots.length - 1] = shadow.next;
                } else {
                    previous.next = shadow.next;
                }
                return shadow;
            }
            previous = shadow;
        }
        return null;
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
