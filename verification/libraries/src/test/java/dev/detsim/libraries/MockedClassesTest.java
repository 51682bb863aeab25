package dev.detsim.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.FileOutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.lang.constant.ClassDesc;
import java.time.Year;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.mockito.MockMakers;

/**
 * Mockito rewrites a mocked class for the whole JVM, which must not change the runs of other tests that use the class. This module has
 * Mockito's agent before detsim's on the command line. Each test mocks classes of its own.
 */
class MockedClassesTest {
    private static final int SEEDS = 20;

    static class Mocked {
        int total;

        int add(int amount) {
            return total += amount;
        }
    }

    @Test
    void mockOfAClass() {
        Mocked[] shared = new Mocked[1];
        assertRunsAreUnchanged(() -> shared[0] = new Mocked(), () -> addOne(shared[0]), () -> {
            Mocked mock = mock(Mocked.class);
            when(mock.add(1)).thenReturn(7);
            assertThat(addOne(mock)).isEqualTo(7);
        });
    }

    private static int addOne(Mocked target) {
        return target.add(1);
    }

    static class Spied {
        private static int created;
        private int total = ++created;

        synchronized int add(int amount) {
            return total += amount;
        }
    }

    @Test
    void spyOfAClassWithMonitorsAndStaticFields() {
        Spied[] shared = new Spied[1];
        assertRunsAreUnchanged(() -> shared[0] = new Spied(), () -> shared[0].add(1),
                () -> assertThat(spy(new Spied()).add(2)).isEqualTo(3));
    }

    interface Doubling {
        int add(int amount);

        default int addTwice(int amount) {
            return add(amount) + add(amount);
        }
    }

    static class Base implements Doubling {
        volatile int total;

        @Override
        public int add(int amount) {
            int sum = total + amount;
            total = sum;
            return sum;
        }
    }

    static final class Derived extends Base {
    }

    @Test
    void mockOfASubclass() {
        Base[] shared = new Base[1];
        assertRunsAreUnchanged(() -> shared[0] = new Base(), () -> shared[0].addTwice(1),
                () -> assertThat(mock(Derived.class).addTwice(1)).isZero());
    }

    static final class Registry {
        private static final StringBuilder NAMES = new StringBuilder("first");
        private static int count = 5;

        private Registry() {
        }

        static synchronized int register(String name) {
            NAMES.append(name);
            return ++count;
        }
    }

    @Test
    void staticMock() {
        assertRunsAreUnchanged(() -> {}, () -> Registry.register("a"), () -> {
            try (var registry = mockStatic(Registry.class)) {
                registry.when(() -> Registry.register("a")).thenReturn(-1);
                assertThat(Registry.register("a")).isEqualTo(-1);
                assertThat(Registry.count).isEqualTo(5);
            }
            assertThat(Registry.register("a")).isEqualTo(6);
        });
    }

    static class Constructed {
        final String name;
        int length;

        Constructed(String name) {
            this.name = name;
            length = name.length();
        }

        int length() {
            return length;
        }
    }

    @Test
    void mockOfAConstruction() {
        assertRunsAreUnchanged(() -> {}, () -> assertThat(new Constructed("a").length()).isOne(), () -> {
            try (var construction = mockConstruction(Constructed.class)) {
                assertThat(new Constructed("a").length()).isZero();
                assertThat(construction.constructed()).hasSize(1);
            }
        });
    }

    /** The agent stores the class at once. Its source file makes sure that no cache has it. */
    @Test
    void loadingAClassCallsNoMockedConstructor() {
        byte[] classFile = ClassFile.of().build(ClassDesc.of("app.Fresh"),
                type -> type.with(SourceFileAttribute.of(UUID.randomUUID() + ".java")));
        var loader = new ClassLoader() {
            Class<?> define() {
                return defineClass("app.Fresh", classFile, 0, classFile.length);
            }
        };
        try (var streams = mockConstruction(FileOutputStream.class)) {
            assertThat(loader.define().getName()).isEqualTo("app.Fresh");
            assertThat(streams.constructed()).isEmpty();
        }
    }

    @Test
    void mockOfAJdkClass() {
        assertRunsAreUnchanged(() -> {}, () -> new PriorityBlockingQueue<String>().add("a"),
                () -> assertThat(mock(PriorityBlockingQueue.class).size()).isZero());
    }

    @Test
    void staticMockOfAJdkClass() {
        assertRunsAreUnchanged(() -> {}, () -> assertThat(Year.isLeap(2000)).isTrue(), () -> {
            try (var _ = mockStatic(Year.class)) {
                assertThat(Year.isLeap(2000)).isFalse();
            }
        });
    }

    static class Seeded {
        static final long SEED = new Random().nextLong();
    }

    static class SeededChild extends Seeded {
    }

    @Test
    void mockOfAClassWithAnInitializer() {
        assertRunsAreUnchanged(() -> {}, () -> assertThat(Seeded.SEED).isNotZero(), () -> {
            assertThat(mock(SeededChild.class)).isNotNull();
            assertThat(Seeded.SEED).isNotZero();
        });
    }

    static class Defaults {
        static final String NAME = name();

        static String name() {
            return "real";
        }
    }

    @Test
    void aStaticMockDoesNotAnswerTheInitializer() {
        Runnable mocking = () -> {
            try (var _ = mockStatic(Defaults.class)) {
                assertThat(Defaults.name()).isNull();
                assertThat(Defaults.NAME).isEqualTo("real");
            }
        };
        assertRunsAreUnchanged(() -> {}, () -> assertThat(Defaults.name()).isEqualTo("real"), mocking);
        mocking.run();
    }

    enum Color {
        RED;

        int code() {
            return 1;
        }
    }

    @Test
    void mockOfAnEnum() {
        assertRunsAreUnchanged(() -> {}, () -> assertThat(Set.of(Color.RED, Thread.State.NEW)).hasSize(2),
                () -> assertThat(mock(Color.class).code()).isZero());
    }

    static class Extended {
        int size() {
            return 1;
        }
    }

    @Test
    void mockByAnotherMockMaker() {
        assertRunsAreUnchanged(() -> {}, () -> assertThat(new Extended().size()).isOne(),
                () -> assertThat(mock(Extended.class, withSettings().mockMaker(MockMakers.SUBCLASS)).size()).isZero());
    }

    /** Two threads call {@code use}, before and after other worlds have run {@code mocking}. The first of those is like the second. */
    private static void assertRunsAreUnchanged(Runnable prepare, Runnable use, Runnable mocking) {
        List<String> before = runs(prepare, use);
        assertThat(before).doesNotHaveDuplicates();
        assertThat(run(0, mocking, () -> {})).isEqualTo(run(0, mocking, () -> {}));
        assertThat(runs(prepare, use)).isEqualTo(before);
    }

    private static List<String> runs(Runnable prepare, Runnable use) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> run(seed, prepare, use)).toList();
    }

    private static String run(long seed, Runnable prepare, Runnable use) {
        long[] nextRandom = new long[1];
        RunResult result = Worlds.run(RunOptions.of(seed), _ -> {
            prepare.run();
            Thread other = new Thread(use);
            other.start();
            use.run();
            other.join();
            nextRandom[0] = new Random().nextLong();
        });
        result.failure().ifPresent(failure -> {
            throw new AssertionError("seed " + seed, failure);
        });
        return result.steps() + " steps, " + result.nanos() + " ns, hash " + result.hash() + ", then " + nextRandom[0];
    }
}
