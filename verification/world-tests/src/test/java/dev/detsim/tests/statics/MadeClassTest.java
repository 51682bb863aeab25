package dev.detsim.tests.statics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.statics.made.MakingLoader;
import dev.detsim.tests.statics.made.Register;
import dev.detsim.tests.statics.made.Way;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodHandles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The initialisers of classes that are made at run time, whichever way the JVM comes to run them. */
class MadeClassTest {
    private static final int OBJECTS = 500_000;
    private static final int CLASSES = 500;

    private static Object mark(Class<?> late) throws ReflectiveOperationException {
        return late.getField("MARK").get(null);
    }

    @TwinTest(seeds = 2)
    void aClassOfAProcessIsInitialisedInIt(Seen seen) throws Exception {
        for (Way way : Way.values()) {
            Register.clear();
            Class<?> late = way.initialize(new MakingLoader());
            assertThat(mark(late)).as("%s", way).isNotNull().isSameAs(Register.known("late"));
            seen.note(late.getField("DRAWN").get(null));
        }
    }

    /** What outlives all processes must not hold on to what the first one had. */
    @ParameterizedTest
    @EnumSource
    void aClassThatIsOlderThanAWorldIsOfNoProcess(Way way) throws Exception {
        ClassLoader older = new MakingLoader();
        List<Class<?>> late = new ArrayList<>();
        Register.clear();
        run(1, sim -> late.add(way.initialize(older)));
        assertThat(mark(late.getFirst()) == Register.known("late")).isEqualTo(!way.isHidden());
    }

    @TwinTest(seeds = 2)
    void aLoaderMayThrowWhenItIsAskedForAClassFile(Seen seen) throws Exception {
        for (Throwable thrown : List.of(new IllegalStateException("no such entry"), new StackOverflowError())) {
            Class<?> late = Way.NEW.initialize(new MakingLoader() {
                @Override
                public InputStream getResourceAsStream(String name) {
                    return isMade(name) ? MadeClassTest.<RuntimeException, InputStream>fail(thrown)
                            : super.getResourceAsStream(name);
                }
            });
            assertThat(mark(late)).isSameAs(Register.known("late"));
        }
    }

    /** So it cannot be known, when the class is loaded, whose the static fields are that it uses. */
    @TwinTest(seeds = 2)
    void aLoaderMayShowNoClassFileAtAll(Seen seen) throws Exception {
        Register.clear();
        Class<?> late = Way.NEW.initialize(new MakingLoader() {
            @Override
            public InputStream getResourceAsStream(String name) {
                return null;
            }
        });
        assertThat(mark(late)).isSameAs(Register.known("late"));
        assertThat(Register.begun).isEqualTo(1);
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable, T> T fail(Throwable thrown) throws E {
        throw (E) thrown;
    }

    @ParameterizedTest
    @EnumSource(names = {"NEW", "REFLECTED_CONSTRUCTOR", "HIDDEN"})
    void processesDrawDifferentNumbers(Way way) {
        List<Object> drawn = new ArrayList<>();
        for (long seed : new long[] {1, 2, 1}) {
            run(seed, sim -> {
                for (Node node : sim.nodes("n", 2)) {
                    node.main(() -> drawn.add(way.initialize(new MakingLoader()).getField("DRAWN").get(null))).start();
                }
                Thread.sleep(1000);
            });
        }
        assertThat(drawn.subList(0, 4)).doesNotHaveDuplicates().hasSize(4);
        assertThat(drawn.subList(4, 6)).isEqualTo(drawn.subList(0, 2));
    }

    /** With a walk over all these objects for each class, this step would not end before the watchdog comes. */
    @Test
    void manyClassesMayLeadToTheSameObjects() {
        Object[] many = new Object[OBJECTS];
        Arrays.setAll(many, i -> new Object[1]);
        Register.put("late", many);
        List<ClassLoader> older = Stream.generate(() -> (ClassLoader) new MakingLoader()).limit(CLASSES).toList();
        run(1, sim -> older.forEach(Way.NAME_AND_LOADER::initialize));
        Register.clear();
    }

    /** As cglib does: the loader of the application is older than the world, and stays for the next one. */
    @TwinTest(seeds = 2)
    void aNameIsDefinedOnceInEachProcess(Seen seen) throws Exception {
        byte[] classFile = ClassFile.of().build(ClassDesc.of(MadeClassTest.class.getPackageName(), "ByName"), _ -> {
        });
        Class<?> made = MethodHandles.lookup().defineClass(classFile);
        seen.note(made.getName());
        assertThatThrownBy(() -> MethodHandles.lookup().defineClass(classFile)).isInstanceOf(LinkageError.class);
    }

    /** As Hibernate looks for its proxies: whoever finds one makes none, and so takes another course than the first world. */
    @TwinTest(seeds = 2)
    void aNameIsFoundOnceItsClassIsMade(Seen seen) throws Exception {
        String name = MadeClassTest.class.getPackageName() + ".Sought";
        ClassLoader loader = MadeClassTest.class.getClassLoader();
        assertThatThrownBy(() -> loader.loadClass(name)).isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
        assertThatThrownBy(() -> Class.forName(name, false, loader)).isInstanceOf(ClassNotFoundException.class);
        Class<?> made = MethodHandles.lookup().defineClass(ClassFile.of().build(ClassDesc.of(name), _ -> {
        }));
        assertThat(loader.loadClass(name)).isSameAs(made).isSameAs(Class.forName(name))
                .isSameAs(Class.forName(name, false, loader));
    }

    private static void run(long seed, dev.detsim.SimBody body) {
        RunResult result = Worlds.run(RunOptions.of(seed), body);
        result.failure().ifPresent(e -> {
            throw new AssertionError("seed " + seed, e);
        });
        assertThat(result.tainted()).isFalse();
    }
}
