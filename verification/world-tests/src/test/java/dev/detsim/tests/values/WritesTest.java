package dev.detsim.tests.values;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.FieldWrite;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.Watch;
import dev.detsim.tests.statics.made.MakingLoader;
import dev.detsim.tests.statics.made.User;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each write to a watched field is recorded with its value, however it is made, and the run takes the same course. */
@Tag("slow")
class WritesTest {
    private static final String WRITTEN = Written.class.getName();
    private static final List<String> ALL = Stream.concat(Stream.of(Parent.class.getName() + ".inherited"),
            Stream.of("early", "made", "term", "number", "any", "isOpen", "letter", "share", "small", "count", "names",
                    "weight", "sizes", "many", "waiting").map(name -> WRITTEN + "." + name))
            .toList();
    private static final List<String> TOGETHER =
            Stream.of("balance", "owner", "log", "deposits").map(name -> Together.class.getName() + "." + name)
                    .toList();

    private static RunResult run(long seed, Watch watch, SimBody body) {
        return Worlds.run(RunOptions.of(seed).recorded(RecordingPlan.WHOLE.watching(watch)), body);
    }

    private static List<String> told(RunResult run) {
        return run.events().stream().filter(event -> event.kind() == Kind.WRITE).map(TraceEvent::detail).toList();
    }

    @Test
    void eachWriteIsToldWithItsValue() {
        RunResult run = run(1, new Watch(ALL, List.of()), _ -> Written.writeAll());
        assertThat(run.failure()).isEmpty();
        assertThat(told(run))
                .allMatch(text -> text.contains(" at " + WRITTEN + ".") && text.contains("(Written.java:"));
        assertThat(told(run)).extracting(text -> text.replaceFirst(" at \\S+$", "")).containsExactly(
                "Written#1.early = \"soon\"", "Written#1.count = 3", "Written#1.names = []", "Written#1.sizes = {}",
                "Written#1.many = [0, 0, 0, 0, 0, 0, 0, 0, … 20 in all]",
                "Written#1.waiting = LinkedBlockingQueue#1",
                "Written.made = 1",
                "Written#1.term = 1", "Written#1.number = 1099511627776", "Written#1.isOpen = true",
                "Written#1.letter = 'x'", "Written#1.share = 0.5", "Written#1.weight = 1.5",
                "Written#1.small = -1", "Written#1.inherited = 7",
                "Written#1.term = 2", "Written#1.term = 4", "Written#1.term = 5", "Written#1.number = 1099511627777",
                "Written#1.any = \"text\\n\"",
                "Written#1.any = Written.Loud#1", "Written#1.any = Written.Loud#2", "Written#1.any = LEADER",
                "Written#1.any = Written.Entry[term=1, text=\"a\", loud=Written.Loud#3]", "Written#1.any = [1, 2]",
                "Written#1.any = PT2S", "Written#1.any = Written.class", "Written#1.any = null",
                "Written#1.count = 4", "Written#1.names = [\"a\"]", "Written#1.sizes = {\"a\"=1}",
                "Written#1.sizes = {\"a\"=2}", "Written#1.many = [0, 0, 0, 0, 0, 0, 0, 0, … 20 in all]",
                "Written#1.waiting = LinkedBlockingQueue#1");
    }

    @Test
    void othersAreNotTold() {
        RunResult run = run(1, new Watch(List.of(WRITTEN + ".made"), List.of()), _ -> Written.writeAll());
        assertThat(told(run)).singleElement().asString().startsWith("Written.made = 1 at ");
        assertThat(told(run(1, Watch.NONE, _ -> Written.writeAll()))).isEmpty();
    }

    /** Of each object the last write and the one before, the latest first. */
    @Test
    void theLastOnesAreKept() {
        RunResult run = run(1, new Watch(List.of(), List.of(WRITTEN + ".term", WRITTEN + ".names")), _ -> {
            Written.writeAll();
            Written.writeAll();
        });
        assertThat(told(run)).isEmpty();
        assertThat(run.recording().writes()).map(WritesTest::brief).containsExactly("Written#1.term: 4, 5",
                "Written#2.term: 4, 5", "Written#1.names: [], [\"a\"]", "Written#2.names: [], [\"a\"]");
    }

    private static String brief(FieldWrite last) {
        return "%s: %s, %s".formatted(last.field(), last.before().orElseThrow().value(), last.value());
    }

    private static final class Seldom {
        int value;
    }

    /** All classes that the JVM has are looked through for code that writes the field. */
    @Test
    void aLoaderMayThrowWhenItIsAskedForAClassFile() throws ClassNotFoundException {
        Class<?> made = new MakingLoader() {
            @Override
            public InputStream getResourceAsStream(String name) {
                throw new StackOverflowError();
            }
        }.loadClass(User.class.getName());
        RunResult run = run(1, new Watch(List.of(Seldom.class.getName() + ".value"), List.of()),
                _ -> new Seldom().value++);
        assertThat(told(run)).hasSize(1);
        assertThat(made.getClassLoader()).isInstanceOf(MakingLoader.class); // and so is still there
    }

    /** A class that each run loads for itself. */
    public static final class Plugin {
        public int starts;

        public Plugin() {
            starts++;
        }
    }

    /** The copies of earlier runs get no hooks, so each later copy must get them when it is defined. */
    @Test
    void aClassThatEachRunLoadsIsWatchedInLaterRuns() {
        URL[] classes = {Plugin.class.getProtectionDomain().getCodeSource().getLocation()};
        SimBody body = _ -> {
            try (var loader = new URLClassLoader(classes, ClassLoader.getPlatformClassLoader())) {
                loader.loadClass(Plugin.class.getName()).getConstructor().newInstance();
            }
        };
        assertThat(run(1, Watch.NONE, body).failure()).isEmpty();

        assertThat(told(run(1, new Watch(List.of(Plugin.class.getName() + ".starts"), List.of()), body)))
                .singleElement().asString().contains(".starts = 1 at ");
    }

    /** Two threads meet at these fields, and what they do depends on identity hashes, too. */
    @Test
    void aRunIsTheSameWhenItIsWatched() {
        List<String> plain = hashes(Watch.NONE);
        assertThat(hashes(new Watch(TOGETHER, List.of()))).isEqualTo(plain);
        assertThat(hashes(new Watch(List.of(), TOGETHER))).isEqualTo(plain);
        assertThat(plain).doesNotHaveDuplicates();
    }

    private static List<String> hashes(Watch watch) {
        return LongStream.range(0, 40).mapToObj(seed -> run(seed, watch, _ -> Together.run()))
                .map(run -> "%d: %x after %d steps, %s".formatted(run.seed(), run.hash(), run.steps(), run.failure()))
                .toList();
    }
}
