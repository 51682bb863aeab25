package java.lang;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The appenders that worlds have made. They may listen to a logger that all worlds share, and hear their own world only: a test that
 * looks at what was logged would else find the events of other seeds, and of those that ran before.
 */
final class DetsimAppenders {
    private static final ReferenceQueue<Object> GONE = new ReferenceQueue<>();
    /** By the identity hash, which an appender gets when it is made. */
    private static final Map<Integer, Made> ALL = new ConcurrentHashMap<>();

    private DetsimAppenders() {
    }

    /** One of them, and the next with the same hash. */
    private static final class Made extends WeakReference<Object> {
        final int hash;
        final WeakReference<DetsimWorld> world;
        final Made next;

        Made(Object appender, int hash, WeakReference<DetsimWorld> world, Made next) {
            super(appender, GONE);
            this.hash = hash;
            this.world = world;
            this.next = next;
        }

        /** The chain from here on, without those whose appenders are gone. */
        Made alive() {
            Made rest = next == null ? null : next.alive();
            Object appender = get();
            return appender == null ? rest : new Made(appender, hash, world, rest);
        }
    }

    /** Registers a new appender; {@code world} is null outside of worlds. */
    static void add(DetsimWorld world, Object appender) {
        DetsimHashes.identify(appender);
        System.identityHashCode(appender); // outside of worlds, the VM assigns it
        DetsimMode.enterReal();
        try {
            for (Made gone = (Made) GONE.poll(); gone != null; gone = (Made) GONE.poll()) {
                ALL.computeIfPresent(gone.hash, (hash, first) -> first.alive());
            }
            ALL.compute(DetsimHashes.stored(appender),
                    (hash, first) -> new Made(appender, hash, world == null ? null : new WeakReference<>(world),
                            first));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /**
     * Whether no world has made it: then it is shared with the rest of the JVM. An appender of a process's own Logback is unknown only
     * if no constructor ran, as for a Mockito spy.
     */
    static boolean isShared(Object appender) {
        Made made = find(appender);
        return made == null ? appender.getClass().getClassLoader() == null || isLogbackShared() : made.world == null;
    }

    /** Returns whether all processes share the static state of Logback. */
    static boolean isLogbackShared() {
        DetsimMode.enterReal();
        try {
            return DetsimClasses.kept == null || DetsimClasses.kept.test("ch/qos/logback/core/Appender");
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Whether it was made in another world than this one, which is null for code outside of worlds. */
    static boolean isOfAnother(Object appender, DetsimWorld world) {
        Made made = find(appender);
        return made != null && made.world != null && (world == null || !made.world.refersTo(world));
    }

    private static Made find(Object appender) {
        int hash = DetsimHashes.stored(appender);
        if (hash == 0 || ALL.isEmpty()) {
            return null;
        }
        DetsimMode.enterReal();
        try {
            Made made = ALL.get(hash);
            while (made != null && !made.refersTo(appender)) {
                made = made.next;
            }
            return made;
        } finally {
            DetsimMode.exitReal();
        }
    }
}
