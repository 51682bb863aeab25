package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import jdk.internal.misc.Unsafe;

/** Decides whether a race is the program's, names its object, and passes it to the world's witness. */
final class DetsimRaceReports {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private DetsimRaceReports() {
    }

    /** Reports a race on an object, unless the race is null. */
    static void report(Object o, DetsimShadow shadow, DetsimRaceCell.@Nullable Conflict race) {
        DetsimRaceCall call = race == null ? null : race.second().call;
        if (race == null || (call != null && race.first().place.equals(call.reportedWith))) {
            return;
        }
        // The JVM holds the lock of a class loader without a hook. This question is too slow to ask at each access.
        boolean loadsClass = call != null && race.second().clock.thread.world.isInitializing();
        DetsimMode.enterReal();
        try {
            String name = name(o, race);
            if (call == null) {
                tell(name, race);
            } else if (race.second().clock.thread.world.races.reported.contains(key(name, race))) {
                return; // A loop can repeat a race very often, and the next question walks the stack.
            } else if (loadsClass || !DetsimRaceFrames.leadTo(call.place) || isSingletonOfJdk(o)) {
                shadow.trust(call.place);
            } else if (tell(name, race)) {
                call.reportedWith = race.first().place;
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether the witness has accepted the race, and does not ignore it. */
    private static boolean tell(String name, DetsimRaceCell.Conflict race) {
        var found = new DetsimRace(name, race.first().describe(), race.second().describe());
        DetsimOptimisticRead read = (race.first().writes ? race.second() : race.first()).optimistic;
        if (read != null && read.explains(found, key(name, race))) {
            return false;
        }
        DetsimRaceTable races = race.second().clock.thread.world.races;
        races.reported.add(key(name, race));
        return races.witness.saw(found);
    }

    private static long key(String name, DetsimRaceCell.Conflict race) {
        return (race.first().place.hashCode() * GOLDEN + race.second().place.hashCode()) * GOLDEN + name.hashCode();
    }

    /** Returns whether the JDK shares the object by itself, as it does with a placeholder for results that nobody reads. */
    private static boolean isSingletonOfJdk(Object o) {
        Unsafe unsafe = Unsafe.getUnsafe();
        for (Field field : o.getClass().getClassLoader() == null ? o.getClass().getDeclaredFields() : new Field[0]) {
            if (Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()
                    && unsafe.getReference(unsafe.staticFieldBase(field), unsafe.staticFieldOffset(field)) == o) {
                return true;
            }
        }
        return false;
    }

    /** Prefers the object that the program has called to the private parts of that object. */
    private static String name(Object o, DetsimRaceCell.Conflict race) {
        DetsimRaceCall first = race.first().call;
        DetsimRaceCall second = race.second().call;
        if (first == null || second == null) {
            return o.getClass().isArray() ? nameOf(o.getClass())
                    : (second == null ? race.second() : race.first()).memory;
        }
        DetsimRaceCall writer = race.first().writes ? first : second;
        boolean isOfReceiver = first.receiver == second.receiver
                ? writer.receiver != null && DetsimRaceFrames.isWatched(writer.receiver.getName())
                : writer.usesReceiver && (!o.getClass().isArray() || o instanceof Object[]);
        Class<?> type = isOfReceiver ? publicForm(writer.receiver) : null;
        if (type == null && !o.getClass().isArray()) {
            type = publicForm(o.getClass());
            type = type == null ? o.getClass().getNestHost() : type;
        } else if (type == null) {
            Class<?> owner = second.owner == null ? Object.class : second.owner.getNestHost();
            boolean isInCollection = o instanceof Object[]
                    && (Collection.class.isAssignableFrom(owner) || Map.class.isAssignableFrom(owner));
            type = isInCollection ? owner : o.getClass();
        }
        return nameOf(type);
    }

    /** Returns the nearest class that a program can name; null for a view, an iterator, a wrapper or a lambda. */
    private static @Nullable Class<?> publicForm(@Nullable Class<?> type) {
        Class<?> form = type;
        while (form != null && form.getModule().isNamed() && form.getSuperclass() != null
                && !(Modifier.isPublic(form.getModifiers()) && form.getModule().isExported(form.getPackageName()))) {
            form = form.getSuperclass();
        }
        return form == null || form == Object.class || form.isHidden()
                || form.getName().startsWith("java.util.Abstract")
                        ? null : form;
    }

    /** Only the names of fields and of classes in {@code java.} have no space. */
    private static String nameOf(Class<?> type) {
        return type.isArray() ? "an element of " + type.getTypeName()
                : type.getName().startsWith("java.") ? type.getName() : DetsimRace.OBJECT + type.getName();
    }
}
