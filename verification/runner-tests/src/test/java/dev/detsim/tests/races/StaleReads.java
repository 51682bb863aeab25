package dev.detsim.tests.races;

import static dev.detsim.tests.races.Runs.both;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.run.Worlds;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Programs that are right in each order of their steps, and wrong by the memory model: fields are not volatile that should be. */
class StaleReads {
    private static final int SEEDS = 100;
    private static final RaceRules STALE = new RaceRules(RaceRules.Mode.STALE, List.of());

    private static long failing(SimBody program, RaceRules rules) {
        return IntStream.range(0, SEEDS).filter(seed -> Worlds.run(RunOptions.of(seed).limited(Duration.ofSeconds(5))
                .watched(Duration.ofSeconds(1)).racing(rules), program).failure().isPresent()).count();
    }

    /** The wrong one fails under some seeds, and under none if each read sees the latest write. */
    private static void assertFound(SimBody wrong, SimBody right) {
        assertThat(failing(wrong, RaceRules.NOTICE)).isZero();
        assertThat(failing(wrong, STALE)).isBetween(1L, SEEDS - 1L);
        assertThat(failing(right, STALE)).isZero();
    }

    /** Of two threads that announce themselves and look for the other one, at least one sees the other: if the fields are volatile. */
    private static final class Flags {
        private int a;
        private int b;
        private volatile int orderedA;
        private volatile int orderedB;
        private int seenByA;
        private int seenByB;
    }

    @Test
    void twoThreadsMissEachOther() {
        assertFound(_ -> {
            var flags = new Flags();
            both(() -> {
                flags.a = 1;
                flags.seenByA = flags.b;
            }, () -> {
                flags.b = 1;
                flags.seenByB = flags.a;
            });
            assertThat(flags.seenByA + flags.seenByB).isPositive();
        }, _ -> {
            var flags = new Flags();
            both(() -> {
                flags.orderedA = 1;
                flags.seenByA = flags.orderedB;
            }, () -> {
                flags.orderedB = 1;
                flags.seenByB = flags.orderedA;
            });
            assertThat(flags.seenByA + flags.seenByB).isPositive();
        });
    }

    /** A value, and whether it is there. */
    private static final class Box {
        private String text = "none";
        private long number = 1;
        private double share = 1;
        private float weight = 1;
        private boolean isFull;
        private volatile boolean isReady;

        void fill() {
            text = "full";
            number = 2;
            share = 2;
            weight = 2;
            isFull = true;
            isReady = true;
        }

        String look() {
            return text + number + (share + weight) / 2;
        }
    }

    @Test
    void fullBoxIsSeenHalfEmpty() {
        assertFound(_ -> {
            var box = new Box();
            both(box::fill, () -> assertThat(box.isFull ? box.look() : "full22.0").isEqualTo("full22.0"));
        }, _ -> {
            var box = new Box();
            both(box::fill, () -> assertThat(box.isReady ? box.look() : "full22.0").isEqualTo("full22.0"));
        });
    }

    /** Fields that the hooks must find in a superclass or in the holder of static fields. */
    private static class Inherited {
        static char letter;
        short number;
        byte small;
    }

    private static final class Heir extends Inherited {
        private boolean isFull;
        private volatile boolean isReady;

        void fill() {
            letter = 'a';
            number = -2;
            small = -3;
            isFull = true;
            isReady = true;
        }
    }

    private static SimBody reading(ToIntFunction<Heir> field, int latest, boolean isOrdered) {
        return _ -> {
            var heir = new Heir();
            both(heir::fill, () -> {
                if (isOrdered ? heir.isReady : heir.isFull) {
                    assertThat(field.applyAsInt(heir)).isEqualTo(latest);
                }
            });
        };
    }

    @Test
    void inheritedAndStaticFieldsCanBeStale() {
        assertFound(reading(_ -> Inherited.letter, 'a', false), reading(_ -> Inherited.letter, 'a', true));
        assertFound(reading(heir -> heir.number, -2, false), reading(heir -> heir.number, -2, true));
        assertFound(reading(heir -> heir.small, -3, false), reading(heir -> heir.small, -3, true));
    }

    @Test
    void aStaleReadLeavesTheLatestValueInTheField() {
        assertThat(failing(_ -> {
            var box = new Box();
            both(box::fill, box::look);
            assertThat(box.look()).isEqualTo("full22.0");
        }, STALE)).isZero();
    }

    @Test
    void fencesOrderPlainFields() {
        assertThat(failing(_ -> {
            var flags = new Flags();
            both(() -> {
                flags.a = 1;
                VarHandle.fullFence();
                flags.seenByA = flags.b;
            }, () -> {
                flags.b = 1;
                VarHandle.fullFence();
                flags.seenByB = flags.a;
            });
            assertThat(flags.seenByA + flags.seenByB).isPositive();
        }, STALE)).isZero();
    }

    @Test
    void ignoredFieldsAreNeverStale() {
        assertThat(failing(_ -> {
            var box = new Box();
            both(box::fill, () -> assertThat(box.isFull ? box.number : 2).isEqualTo(2));
        }, new RaceRules(RaceRules.Mode.STALE, List.of(Box.class.getName() + ".number")))).isZero();
    }

    /** An object with a field that is not final. */
    private static final class Limit {
        private int value;

        Limit(int value) {
            this.value = value;
        }
    }

    /** Values that are computed on first use. */
    private static final class Lazy {
        private @Nullable Limit plain;
        private volatile @Nullable Limit ordered;
        private @Nullable List<Limit> frozen;
        private int hash;

        @SuppressWarnings("DoubleCheckedLocking")
        Limit plain() {
            if (plain == null) {
                synchronized (this) {
                    if (plain == null) {
                        plain = new Limit(7);
                    }
                }
            }
            return plain;
        }

        Limit ordered() {
            if (ordered == null) {
                synchronized (this) {
                    if (ordered == null) {
                        ordered = new Limit(7);
                    }
                }
            }
            return ordered;
        }

        Limit behindFinalField() {
            if (frozen == null) {
                var limit = new Limit(0);
                limit.value = 7;
                frozen = List.of(limit);
            }
            return frozen.getFirst();
        }

        int hash() {
            if (hash == 0) {
                hash = 7;
            }
            return hash;
        }
    }

    private static SimBody bothGetSeven(ToIntFunction<Lazy> getter) {
        return _ -> {
            var lazy = new Lazy();
            Runnable use = () -> assertThat(getter.applyAsInt(lazy)).isEqualTo(7);
            both(use, use);
        };
    }

    @Test
    void doubleCheckedLockingShowsAnUnconstructedObject() {
        assertFound(bothGetSeven(lazy -> lazy.plain().value), bothGetSeven(lazy -> lazy.ordered().value));
    }

    @Test
    void finalFieldsPublishWhatTheyReach() {
        assertThat(failing(bothGetSeven(lazy -> lazy.behindFinalField().value), STALE)).isZero();
    }

    @Test
    void aCachedHashIsNeverLostAgain() {
        assertThat(failing(bothGetSeven(Lazy::hash), STALE)).isZero();
    }
}
