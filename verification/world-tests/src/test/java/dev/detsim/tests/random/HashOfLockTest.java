package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The VM keeps the hash of an object that was waited for with its monitor, not in the object. How long it does so is decided
 * by a thread of the VM.
 */
class HashOfLockTest {
    /** What else is done to an object whose hash is asked for. */
    enum Use {
        NOTHING, LOCKED {
            @Override
            int hash(Object o, int times) throws InterruptedException {
                synchronized (o) {
                    return super.hash(o, times);
                }
            }
        },
        WAITED_FOR {
            @Override
            int hash(Object o, int times) throws InterruptedException {
                synchronized (o) {
                    o.wait(1);
                }
                return super.hash(o, times);
            }
        };

        int hash(Object o, int times) throws InterruptedException {
            int hash = o.hashCode();
            for (int i = 1; i < times; i++) {
                assertThat(o.hashCode()).isEqualTo(hash);
                assertThat(System.identityHashCode(o)).isEqualTo(hash);
            }
            return hash;
        }
    }

    @ParameterizedTest
    @EnumSource
    void anObjectTakesOneHashHoweverOftenItIsAskedFor(Use use) {
        assertThat(World.value(7, () -> next(use, 1))).isEqualTo(World.value(7, () -> next(use, 5)));
    }

    /** The hash of the object after the one that is used. */
    private static int next(Use use, int times) throws InterruptedException {
        use.hash(new Object(), times);
        return new Object().hashCode();
    }

    @ParameterizedTest
    @EnumSource
    void theUseOfAnObjectDoesNotChangeItsHash(Use use) {
        assertThat(World.value(7, () -> use.hash(new Object(), 2)))
                .isEqualTo(World.value(7, () -> Use.NOTHING.hash(new Object(), 2)));
    }

    @Test
    void nullHasNone() {
        assertThat(World.value(7, () -> {
            try {
                return nothing().hashCode();
            } catch (NullPointerException e) {
                return "none";
            }
        })).isEqualTo(World.value(8, () -> "none"));
    }

    private static Object nothing() {
        return null;
    }
}
