package dev.detsim.tests.races;

import static dev.detsim.tests.races.Runs.assertRight;
import static dev.detsim.tests.races.Runs.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** The data races that everybody writes first: the first seed names each, and the corrected program is left in peace. */
class SevenRaces {
    private static final String HERE = SevenRaces.class.getName() + "$";
    private static final String PATTERN = "yyyy-MM-dd";

    private static void assertNamed(String memory, SimBody body) {
        assertThat(Runs.races(body)).isNotEmpty().allSatisfy(race -> {
            assertThat(race.memory()).isEqualTo(memory);
            assertThat(race.first().thread()).isNotEqualTo(race.second().thread()).startsWith("test/");
            assertThat(race.first().writes() || race.second().writes()).isTrue();
            assertThat(race.first().place()).contains("(SevenRaces.java:");
            assertThat(race.second().place()).contains("(SevenRaces.java:");
        });
    }

    private static final class Counter {
        private int count;

        void add() {
            count++;
        }

        synchronized void addLocked() {
            count++;
        }
    }

    @Test
    void aCounter() {
        assertNamed(HERE + "Counter.count", _ -> {
            var counter = new Counter();
            both(counter::add, counter::add);
        });
        assertRight(_ -> {
            var counter = new Counter();
            both(counter::addLocked, counter::addLocked);
        });
    }

    @Test
    void aSharedMap() {
        assertNamed("java.util.HashMap", _ -> {
            var map = new HashMap<String, Integer>();
            both(() -> map.put("a", 1), () -> map.put("b", 2));
        });
        assertRight(_ -> {
            var map = new ConcurrentHashMap<String, Integer>();
            both(() -> map.put("a", 1), () -> map.put("b", 2));
        });
    }

    @Test
    void aSharedList() {
        assertNamed("java.util.ArrayList", _ -> {
            var list = new ArrayList<String>();
            both(() -> list.add("a"), () -> list.add("b"));
        });
        assertRight(_ -> {
            var list = Collections.synchronizedList(new ArrayList<String>());
            both(() -> list.add("a"), () -> list.add("b"));
        });
    }

    @Test
    void aSharedDateFormat() {
        assertNamed("java.text.SimpleDateFormat", _ -> {
            var format = new SimpleDateFormat(PATTERN);
            both(() -> format.format(new Date(0)), () -> format.format(new Date(1)));
        });
        assertRight(_ -> {
            var format = ThreadLocal.withInitial(() -> new SimpleDateFormat(PATTERN));
            both(() -> format.get().format(new Date(0)), () -> format.get().format(new Date(1)));
        });
    }

    private static final class Singleton {
        private static Singleton lazy;
        private static Singleton locked;
        private int uses;

        static Singleton get() {
            if (lazy == null) {
                lazy = new Singleton();
            }
            return lazy;
        }

        static synchronized Singleton getLocked() {
            if (locked == null) {
                locked = new Singleton();
            }
            return locked;
        }

        synchronized void use() {
            uses++;
        }
    }

    @Test
    void aLazySingleton() {
        assertNamed(HERE + "Singleton.lazy", _ -> both(() -> Singleton.get().use(), () -> Singleton.get().use()));
        assertRight(_ -> both(() -> Singleton.getLocked().use(), () -> Singleton.getLocked().use()));
    }

    private static final class DoubleChecked {
        private static DoubleChecked plain;
        private static volatile DoubleChecked ordered;
        private final Object lock = new Object();

        static DoubleChecked get() {
            if (plain == null) {
                synchronized (DoubleChecked.class) {
                    if (plain == null) {
                        plain = new DoubleChecked();
                    }
                }
            }
            return plain;
        }

        static DoubleChecked getOrdered() {
            if (ordered == null) {
                synchronized (DoubleChecked.class) {
                    if (ordered == null) {
                        ordered = new DoubleChecked();
                    }
                }
            }
            return ordered;
        }
    }

    @Test
    void doubleCheckedLockingWithoutVolatile() {
        assertNamed(HERE + "DoubleChecked.plain", _ -> both(() -> assertThat(DoubleChecked.get().lock).isNotNull(),
                () -> assertThat(DoubleChecked.get().lock).isNotNull()));
        assertRight(_ -> both(() -> assertThat(DoubleChecked.getOrdered().lock).isNotNull(),
                () -> assertThat(DoubleChecked.getOrdered().lock).isNotNull()));
    }

    private static final class Worker {
        private boolean stop;
        private volatile boolean ordered;

        void work() {
            while (!stop) {
                Thread.yield();
            }
        }

        void workOrdered() {
            while (!ordered) {
                Thread.yield();
            }
        }
    }

    @Test
    void aStopFlagWithoutVolatile() {
        assertNamed(HERE + "Worker.stop", _ -> {
            var worker = new Worker();
            both(worker::work, () -> worker.stop = true);
        });
        assertRight(_ -> {
            var worker = new Worker();
            both(worker::workOrdered, () -> worker.ordered = true);
        });
    }
}
