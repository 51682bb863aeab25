package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A class that is loaded at the end of the stack must not keep the real clock. Each test needs a JVM that has not loaded it. */
@Tag("slow")
class DeepClassLoadingTest {
    @TempDir
    static Path cache;

    @Test
    void eachWayToLoadAClassLeavesRoomForTheAgent() throws Exception {
        assertThat(outputOf(EachWay.class)).contains("passed");
    }

    @Test
    void aJdkClassThatIsNotInTheCacheNeedsNoMoreStackThanOthers(@TempDir Path ownCache) throws Exception {
        var environment = Map.of("DETSIM_AGENT_CACHE", ownCache.toString());
        // The second JVM finds all other classes in the cache, and so has not loaded the rewriter.
        AnotherJvm.of(Uncached.class, "java.lang.String").withAgent().environment(environment).run().succeeded();
        assertThat(AnotherJvm.of(Uncached.class, "java.util.GregorianCalendar").withAgent()
                .options("-XX:CompileCommand=quiet", "-XX:CompileCommand=exclude,*::atTheEnd")
                .environment(environment).run().succeeded()).containsExactly("Optional.empty");
    }

    @Test
    void aJdkClassThatTheAgentHasMissedFailsTheRun() throws Exception {
        assertThat(outputOf(LoadedByTheJdk.class)).contains("no simulation can run", "the stack overflowed")
                .doesNotContain("passed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UsePerfData", "-XX:-UsePerfData"})
    void aJdkClassThatWasMissedBetweenTwoRunsFailsTheSecond(String option) throws Exception {
        assertThat(outputOf(LoadedBetweenRuns.class, option))
                .contains("the first run ended", "no simulation can run", "GregorianCalendar").doesNotContain("passed");
    }

    @Test
    void aBaselineDoesNotExcuseAMissedClass(@TempDir Path directory) throws Exception {
        Path baseline = Files.writeString(directory.resolve("baseline"),
                PlainSample.class.getName() + " :: java.lang.IllegalStateException");
        assertThat(outputOf(PlainSample.class, "-Ddetsim.all=true", "-Ddetsim.seeds=1", "-Ddetsim.explain=0",
                "-Ddetsim.baseline=" + baseline))
                .contains("the stack overflowed", "1 test simulated, 0 not simulated, 1 failed");
    }

    /** The interpreter gives each frame the same size in every run. */
    private static String outputOf(Class<?> main, String... more) throws Exception {
        var options =
                Stream.of(AnotherJvm.agent(), Stream.of("-XX:CompileCommand=exclude,*::atTheEnd"), Stream.of(more))
                        .flatMap(each -> each).toList();
        return AnotherJvm.of(main).options(options).environment(Map.of("DETSIM_AGENT_CACHE", cache.toString()))
                .limit(Duration.ofMinutes(10)).run().output();
    }

    /** Calls the task in the deepest frame in which it does not overflow. */
    @SuppressWarnings("InfiniteRecursion")
    private static <T> T atTheEnd(Callable<T> task) throws Exception {
        try {
            return atTheEnd(task);
        } catch (StackOverflowError e) {
            return task.call();
        }
    }

    public static final class WallClock implements LongSupplier {
        @Override
        public long getAsLong() {
            return System.currentTimeMillis();
        }
    }

    private static final class UnnamedLoader extends ClassLoader {
        Class<?> define(byte[] classFile) {
            return defineClass(null, classFile, 0, classFile.length);
        }
    }

    static final class EachWay {
        public static void main(String[] args) throws Exception {
            try (var in = EachWay.class.getResourceAsStream("DeepClassLoadingTest$WallClock.class")) {
                byte[] classFile = in.readAllBytes();
                Simulator.seed(0).run(_ -> load(classFile));
            }
            System.out.println("passed");
        }

        private static void load(byte[] classFile) throws Exception {
            var lookup = MethodHandles.lookup();
            var loader = new UnnamedLoader();
            for (var way : List.<Callable<Class<?>>>of(() -> lookup.defineHiddenClass(classFile, false).lookupClass(),
                    () -> lookup.defineClass(classFile), () -> loader.define(classFile))) {
                assertVirtual((LongSupplier) atTheEnd(way).getConstructor().newInstance());
            }
            InvocationHandler handler = (_, _, _) -> System.currentTimeMillis();
            var _ = Proxy.newProxyInstance(loader, new Class<?>[] {IntSupplier.class}, handler); // Links the JDK's lambdas.
            Class<?>[] interfaces = {LongSupplier.class};
            assertVirtual((LongSupplier) atTheEnd(() -> Proxy.newProxyInstance(loader, interfaces, handler)));
            var calendar = atTheEnd(() -> GregorianCalendar.class);
            assertVirtual(calendar.getConstructor().newInstance()::getTimeInMillis);
        }

        private static void assertVirtual(LongSupplier clock) {
            assertThat(clock.getAsLong() - System.currentTimeMillis()).isBetween(-1_000L, 0L);
        }
    }

    static final class Uncached {
        public static void main(String[] args) {
            System.out.println(Simulator.seed(0)
                    .run(_ -> atTheEnd(() -> Class.forName(args[0], false, ClassLoader.getSystemClassLoader())))
                    .failure());
        }
    }

    static final class PlainSample {
        @Test
        void loadsAClass() throws Exception {
            loadCalendarAtTheEnd();
        }

        public static void main(String[] args) {
            LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(PlainSample.class)).build());
        }
    }

    static final class LoadedBetweenRuns {
        public static void main(String[] args) throws Exception {
            Simulator.seed(0).run(_ -> {});
            System.out.println("the first run ended");
            loadCalendarAtTheEnd();
            Simulator.seed(0).run(_ -> {});
            System.out.println("passed");
        }
    }

    private static void loadCalendarAtTheEnd() throws Exception {
        Class.forName("java.lang.String", false, null);
        atTheEnd(() -> Class.forName("java.util.GregorianCalendar", false, null));
    }

    static final class LoadedByTheJdk {
        public static void main(String[] args) {
            Simulator.seed(0).run(_ -> loadCalendarAtTheEnd());
            System.out.println("passed");
        }
    }
}
