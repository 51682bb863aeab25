package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import dev.detsim.Delays;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.util.ArrayList;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Mocks are the world's, though their classes are made once in a JVM. */
class MockitoTest {
    private static final int HASHES = 3;

    /** What is mocked. */
    interface Store {
        String find(int key);
    }

    /** A class whose code Mockito changes for the whole JVM. */
    static class Clock {
        final long now() {
            return 42;
        }

        static String zone() {
            return "UTC";
        }
    }

    @Test
    void mocksDoInAWorldWhatTheyDoOutside() throws Exception {
        String outside = answers();
        assertThat(outside).isEqualTo("x null 7 42 t UTC 0 0 1");
        assertThat(inWorld(1, MockitoTest::answers)).isEqualTo(outside);
    }

    private static String answers() throws Exception {
        Store store = mock(Store.class);
        when(store.find(1)).thenReturn("x");
        StringBuilder seen = new StringBuilder();
        Thread other = new Thread(() -> seen.append(store.find(1)).append(' ').append(store.find(2)));
        other.start();
        other.join();
        verify(store).find(2);
        Clock clock = mock(Clock.class);
        when(clock.now()).thenReturn(7L);
        seen.append(' ').append(clock.now()).append(' ').append(new Clock().now());
        try (var zone = mockStatic(Clock.class)) {
            zone.when(Clock::zone).thenReturn("t");
            seen.append(' ').append(Clock.zone());
        }
        seen.append(' ').append(Clock.zone());
        Random random = spy(new Random(1));
        random.nextInt();
        verify(random).nextInt();
        seen.append(' ').append(mock(ArrayList.class).size());
        try (var made = mockConstruction(Clock.class)) {
            seen.append(' ').append(new Clock().now()).append(' ').append(made.constructed().size());
            return seen.toString();
        }
    }

    /** Mockito takes the last call of a mock for the one that is stubbed, whichever thread has made it. */
    @Test
    void aCallOfAnotherThreadComesBetweenWhenAndThenReturn() {
        assertThat(LongStream.range(0, 100).filter(MockitoTest::losesTheAnswer)).isNotEmpty();
    }

    private static boolean losesTheAnswer(long seed) {
        return Worlds.run(RunOptions.of(seed), _ -> {
            Store store = mock(Store.class);
            Thread other = new Thread(() -> store.find(2));
            other.start();
            when(store.find(1)).thenReturn("x");
            other.join();
            assertThat(store.find(1)).isEqualTo("x");
        }).failure().isPresent();
    }

    @Test
    void aCallOfAMockTakesFiveMicroseconds() {
        Simulator.seed(0).delays(Delays.NONE).run(_ -> {
            Store store = mock(Store.class);
            store.find(0);
            long start = System.nanoTime();
            for (int key = 0; key < 1_000; key++) {
                store.find(key);
            }
            assertThat(System.nanoTime() - start).isBetween(5_000_000L, 6_000_000L);
        });
    }

    /** The first world makes the classes, the others find them. */
    @Test
    void whatASeedGivesDoesNotDependOnWhoMadeTheClasses() throws Exception {
        String first = inWorld(1, MockitoTest::traces);
        assertThat(first).contains("Mock for Store, hashCode: ");
        assertThat(inWorld(1, MockitoTest::traces)).isEqualTo(first);
        assertThat(inWorld(2, MockitoTest::traces)).isNotEqualTo(first);
    }

    private static String traces() throws Exception {
        String seen = answers() + mock(Store.class) + mock(Store.class).getClass() + mock(ArrayList.class).hashCode();
        return seen + hashes() + new Random().nextLong() + System.nanoTime();
    }

    /** Each call asks Mockito whether the object is a mock. */
    @Test
    void anObjectOfAMockedClassHashesAsBefore() throws Exception {
        String before = inWorld(3, MockitoTest::hashes);
        mock(Plain.class);
        assertThat(inWorld(3, MockitoTest::hashes)).isEqualTo(before);
    }

    private static String hashes() {
        StringBuilder seen = new StringBuilder();
        for (int i = 0; i < HASHES; i++) {
            new Plain().use();
            seen.append(' ').append(new Plain().hashCode());
        }
        return seen.toString();
    }

    /** Mocked by one of the tests only. */
    static class Plain {
        void use() {}
    }

    /** What is run in a world. */
    private interface Body {
        String run() throws Exception;
    }

    private static String inWorld(long seed, Body body) {
        String[] seen = new String[1];
        Worlds.run(RunOptions.of(seed), sim -> seen[0] = body.run()).failure().ifPresent(e -> {
            throw new AssertionError("seed " + seed, e);
        });
        return seen[0];
    }
}
