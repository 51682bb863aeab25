package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A class may name an optional class that is missing, as long as the program does not use that member. */
@Tag("slow")
class MissingClassesTest {
    private static final String SOURCE = """
            import java.lang.invoke.*;
            import java.util.*;
            import java.util.concurrent.*;

            class Absent {}
            class Plain { public void use(Absent absent) {} }
            class Key extends Plain {
                @Override public int hashCode() { return 1; }
                @Override public boolean equals(Object other) { return other instanceof Key; }
            }
            class Optional {
                static Absent absent;
                public static int count = 1;
                final Absent part = null;
                volatile int state;
            }
            class Fixed { final Absent part = null; }
            record Pair(int number, Absent absent) {}
            class Data extends java.io.RandomAccessFile {
                Data(java.io.File file) throws Exception { super(file, "rw"); }
                public void use(Absent absent) {}
            }
            class Main {
                private static void use(Absent absent) {}
                public static void main(String[] arguments) {}
            }
            class Correct {
                @Test void keys() {
                    assertEquals(3, new HashSet<>(List.of(new Key(), new Key(), new Plain(), new Fixed())).size());
                }
                @Test void staticFields() throws Throwable {
                    var lookup = MethodHandles.lookup();
                    lookup.findStaticVarHandle(Optional.class, "count", int.class).getAndAdd(1);
                    assertEquals(2, (int) lookup.findStaticGetter(Optional.class, "count", int.class).invokeExact());
                    assertEquals(2, Optional.class.getField("count").getInt(null));
                }
                @Test void files() throws Exception {
                    var file = java.io.File.createTempFile("data", null);
                    try (java.io.RandomAccessFile data = new Data(file)) {
                        data.write(1);
                        assertEquals(1, data.getFilePointer());
                    }
                    assertTrue(file.delete());
                }
                volatile Object published;
                @Test void sharedValues() throws Exception {
                    var cache = new ConcurrentHashMap<Object, Object>();
                    Runnable fill = () -> {
                        published = new Fixed();
                        cache.put(new Key(), new Fixed());
                        cache.computeIfAbsent(published, _ -> new Optional());
                    };
                    var other = Thread.ofPlatform().start(fill);
                    fill.run();
                    other.join();
                    assertTrue(cache.size() > 1);
                }
            }
            class Simulated {
                Object shared;
                int count;
                @Simulation void cachesAValue(Sim sim) throws Exception {
                    Runnable fill = () -> { if (shared == null) shared = new Fixed(); };
                    var other = Thread.ofPlatform().start(fill);
                    fill.run();
                    other.join();
                }
                @Simulation void startsAMainClass(Sim sim) throws Exception {
                    sim.node("a").main(Main.class).start().awaitExit(java.time.Duration.ofMinutes(1));
                }
                @Simulation void losesAnUpdate(Sim sim) throws Exception {
                    var state = MethodHandles.lookup().findVarHandle(Optional.class, "state", int.class);
                    var target = new Optional();
                    Runnable add = () -> {
                        int before = count;
                        shared = new Pair(before, null);
                        state.getAndAdd(target, 1);
                        count = before + 1;
                    };
                    var other = Thread.ofPlatform().start(add);
                    add.run();
                    other.join();
                    assertEquals(2, count, "an update is lost");
                }
            }
            """;

    @Test
    void correctTestsPassAndABugIsExplained(@TempDir Path home) throws Exception {
        var classPath = Build.compile(home, SOURCE);
        Files.delete(home.resolve("classes/sample/Absent.class"));
        var correct = Build.of(home, List.of("sample.Correct"));
        var results = Build.runInChildJvm(classPath, List.of(correct.with("all=true", "seeds=3", "races="), correct,
                Build.of(home, List.of("sample.Simulated#startsAMainClass", "sample.Simulated#cachesAValue"))
                        .with("seeds=3", "races="),
                Build.of(home, List.of("sample.Simulated#losesAnUpdate"))
                        .with("seeds=200", "explain=", "parallel=1")));
        assertThat(results.getFirst().expectStatus(0).console()).contains("Correct: ran 3 of 3 seeds")
                .doesNotContain("without simulation");
        results.get(1).expectStatus(0);
        assertThat(results.get(2).expectStatus(0).output()).doesNotContain("Absent");
        assertThat(results.getLast().expectStatus(1).output()).contains("an update is lost", "Simulated#1.count")
                .doesNotContain("Absent");
    }
}
