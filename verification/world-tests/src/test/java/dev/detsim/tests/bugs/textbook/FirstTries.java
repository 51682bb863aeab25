package dev.detsim.tests.bugs.textbook;

import dev.detsim.tests.bugs.Crew;
import dev.detsim.tests.bugs.Program;
import java.text.SimpleDateFormat;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TimeZone;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What everybody tries first: two threads share something that is made for one. The corrected twins take a lock. */
public final class FirstTries {
    /** All of them. */
    public static final List<Mistake> ALL = List.of(
            of("counter++, 1,000 times", lock -> () -> count(lock, 1_000)),
            of("counter++, once", lock -> () -> count(lock, 1)),
            of("HashMap, get then put", lock -> () -> countInMap(lock)),
            of("ArrayList.add", lock -> () -> add(lock)),
            of("lazy singleton", lock -> () -> makeOne(lock)),
            of("SimpleDateFormat.format", lock -> () -> format(lock)));
    private int counter;
    private @Nullable Object single;

    private FirstTries() {
    }

    private static Mistake of(String name, Function<Lock, Program> program) {
        return new Mistake(name, program.apply(Program::run), program.apply(FirstTries::alone));
    }

    /** How a thread runs what it does with the thing that is shared. */
    private interface Lock {
        void run(Program change) throws Exception;
    }

    private static synchronized void alone(Program change) throws Exception {
        change.run();
    }

    private static void count(Lock lock, int times) throws Exception {
        var shared = new FirstTries();
        Program part = () -> {
            for (int i = 0; i < times; i++) {
                lock.run(() -> shared.counter++);
            }
        };
        Crew.run(part, part);
        Crew.check(shared.counter == 2 * times, "counted " + shared.counter);
    }

    private static void countInMap(Lock lock) throws Exception {
        Map<String, Integer> counts = new HashMap<>();
        Program part = () -> lock.run(() -> {
            Integer known = counts.get("a");
            counts.put("a", known == null ? 1 : known + 1);
        });
        Crew.run(part, part);
        Crew.check(counts.get("a") == 2, "counted " + counts);
    }

    private static void add(Lock lock) throws Exception {
        List<Integer> list = new ArrayList<>();
        Program part = () -> lock.run(() -> list.add(1));
        Crew.run(part, part);
        Crew.check(list.size() == 2, "added " + list);
    }

    private static void makeOne(Lock lock) throws Exception {
        var shared = new FirstTries();
        List<Object> got = Collections.synchronizedList(new ArrayList<>());
        Program part = () -> lock.run(() -> got.add(shared.get()));
        Crew.run(part, part);
        Crew.check(got.get(0) == got.get(1), "there are two");
    }

    private Object get() {
        if (single == null) {
            single = new Object();
        }
        return single;
    }

    private static void format(Lock lock) throws Exception {
        var format = new SimpleDateFormat("yyyy-MM-dd", Locale.ROOT);
        format.setTimeZone(TimeZone.getTimeZone("UTC"));
        Crew.run(() -> lock.run(() -> expect("1970-01-01", format, 0)),
                () -> lock.run(() -> expect("2001-09-09", format, 1_000_000_000_000L)));
    }

    private static void expect(String text, SimpleDateFormat format, long millis) {
        String seen = format.format(new Date(millis));
        Crew.check(seen.equals(text), "expected " + text + " and not " + seen);
    }
}
