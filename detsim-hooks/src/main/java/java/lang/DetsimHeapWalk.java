package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.FileDescriptor;
import java.lang.ref.Reference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import jdk.internal.access.SharedSecrets;
import jdk.internal.misc.Unsafe;

/**
 * Visits the objects that the program's fields lead to from some roots. It follows neither weak references nor the fields of the simulator
 * and of class loaders, and it sees no local variable. Use it in real mode.
 *
 * <p>An identity hash would stay with an object and could change a later run, so visited objects are filed by their addresses. If the
 * collector moves one, it is visited again, which does not change the set of visited objects.
 */
public final class DetsimHeapWalk {
    private static final Unsafe U = Unsafe.getUnsafe();

    private final Predicate<Object> visitor;
    private final Map<Class<?>, long[]> offsets = new HashMap<>();
    private final ArrayDeque<Object> open = new ArrayDeque<>();
    private final Object[] cell = new Object[1];
    /** A hash table of which at least half is empty. */
    private Object[] visited = new Object[1 << 10];
    private int size;

    /** Creates a walk. The visitor gets each object at least once, and returns whether to follow its fields. */
    public DetsimHeapWalk(Predicate<Object> visitor) {
        this.visitor = visitor;
    }

    /** Returns the number of a descriptor; negative if it is closed, or belongs to a {@code java.net.Socket}. */
    public static int numberOf(FileDescriptor descriptor) {
        return SharedSecrets.getJavaIOFileDescriptorAccess().get(descriptor);
    }

    /** Visits what the static fields of a process lead to. */
    public void fromStatics(DetsimHolderTable process) {
        from(process.holders);
    }

    /** Visits an object and what it leads to. */
    public void from(Object root) {
        add(root);
        while (!open.isEmpty()) {
            Object next = open.pop();
            if (next instanceof Object[] elements) {
                for (Object element : elements) {
                    add(element);
                }
            } else {
                for (long offset : offsetsOf(next.getClass())) {
                    add(U.getReference(next, offset));
                }
            }
        }
    }

    private void add(@Nullable Object found) {
        if (found != null && !(found instanceof String) && isNew(found) && visitor.test(found)) {
            open.push(found);
        }
    }

    private boolean isNew(Object found) {
        int slot = slotOf(found);
        if (visited[slot] != null) {
            return false;
        }
        visited[slot] = found;
        if (++size > visited.length / 2) {
            Object[] earlier = visited;
            visited = new Object[4 * earlier.length];
            for (Object each : earlier) {
                if (each != null) {
                    visited[slotOf(each)] = each;
                }
            }
        }
        return true;
    }

    @SuppressWarnings("ReferenceEquality")
    private int slotOf(Object object) {
        cell[0] = object;
        int slot = DetsimHashes.positive(U.getInt(cell, Unsafe.ARRAY_OBJECT_BASE_OFFSET)) & (visited.length - 1);
        while (visited[slot] != null && visited[slot] != object) {
            slot = (slot + 1) & (visited.length - 1);
        }
        return slot;
    }

    private long[] offsetsOf(Class<?> type) {
        long[] known = offsets.get(type);
        if (known == null) {
            known = new long[0];
            for (Class<?> level = type; level != null && !isOpaque(type); level = level.getSuperclass()) {
                known = level == Reference.class || isOfDetsim(level.getName()) ? known : withFieldsOf(level, known);
            }
            offsets.put(type, known);
        }
        return known;
    }

    private static boolean isOpaque(Class<?> type) {
        return type == Class.class || type == Module.class || type == ThreadGroup.class
                || ClassLoader.class.isAssignableFrom(type) || DetsimWorld.class.isAssignableFrom(type)
                || DetsimContinuation.class.isAssignableFrom(type) || DetsimCarrier.class.isAssignableFrom(type);
    }

    private static boolean isOfDetsim(String name) {
        return DetsimOrigin.isHook(name) || DetsimOrigin.isSimulator(name) || DetsimOrigin.isAgent(name);
    }

    private static long[] withFieldsOf(Class<?> type, long[] others) {
        long[] all = others;
        try {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    all = Arrays.copyOf(all, all.length + 1);
                    all[all.length - 1] = U.objectFieldOffset(field);
                }
            }
        } catch (LinkageError fieldTypeIsMissing) {
            // Reflection then lists no field of that class.
        }
        return all;
    }
}
