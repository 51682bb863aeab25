package dev.detsim.core.world;

import dev.detsim.core.process.SimProcess;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.WeakHashMap;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the referents of a world's weak, soft and phantom references alive, because no seed decides when the garbage collector would
 * clear them. A process keeps them in a list until it is gone.
 *
 * <p>By then, another process may have got one of the program's references. Each of those therefore holds its own referent strongly from
 * then on, so both are collected together. The references in the JDK's caches do not, because a cache may belong to the whole JVM.
 */
final class Referents {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long REFERENT = U.objectFieldOffset(Reference.class, "referent");
    /** A strong field that only a reference in a queue uses. */
    private static final long NEXT = U.objectFieldOffset(Reference.class, "next");
    private static final Class<?> MAP_ENTRY = Arrays.stream(WeakHashMap.class.getDeclaredClasses())
            .filter(Reference.class::isAssignableFrom).findFirst().orElseThrow();

    /** Caches of the JVM can outlive the world, so these links must be cut when it ends. */
    private final List<WeakReference<Link>> links = new ArrayList<>();
    private @Nullable Object last;

    /** A strong link from a reference to its referent. It is a reference itself only to fit into the field. */
    private static final class Link extends WeakReference<@Nullable Object> {
        @SuppressWarnings("UnusedVariable") // The garbage collector reads it.
        private @Nullable Object target;

        Link(Object target) {
            super(null);
            this.target = target;
        }
    }

    /** Keeps the referent of a reference that a process has just created. */
    void retain(SimProcess process, Object reference, Object referent) {
        if (process.referents().isEmpty()) {
            process.whenGone(() -> link(process));
        }
        process.referents().add(referent);
        last = reference;
        if (reference.getClass() == MAP_ENTRY) {
            keepLast(process);
        }
    }

    /** Notes that the reference that was retained last belongs to the program. */
    void keepLast(SimProcess process) {
        if (last != null) {
            process.ownReferences().add(last);
            last = null;
        }
    }

    private void link(SimProcess process) {
        links.removeIf(link -> link.refersTo(null));
        for (Object reference : process.ownReferences()) {
            Object referent = U.getReference(reference, REFERENT);
            if (referent != null) {
                var link = new Link(referent);
                U.compareAndSetReference(reference, NEXT, null, link);
                links.add(new WeakReference<>(link));
            }
        }
        process.ownReferences().clear();
        process.referents().clear();
        last = null;
    }

    /** Lets the garbage collector clear the references of dead processes. Call when the world has ended. */
    void release() {
        for (WeakReference<Link> reference : links) {
            Link link = reference.get();
            if (link != null) {
                link.target = null;
            }
        }
    }
}
