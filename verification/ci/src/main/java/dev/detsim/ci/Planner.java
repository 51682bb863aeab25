package dev.detsim.ci;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/** Selects the classes whose slow tests a run executes. */
final class Planner {
    static final String ALL = "all";
    static final String CHANGED = "changed";
    /** Maximum cost of the changed tests, as a fraction of the time of all slow tests. */
    private static final double CHANGED_SHARE = 0.05;

    private final Path root;
    private final PrintStream out;
    private final List<TestClass> classes;
    private final Slices slices;

    Planner(Path root, PrintStream out) {
        this.root = root;
        this.out = out;
        classes = TestClasses.in(root);
        slices = new Slices(root, classes);
    }

    /** Selects the gate, one slice, or all of them. */
    Plan named(String name) {
        List<String> parts = Stream.concat(Stream.of(Slices.GATE), slices.rotating().stream()).toList();
        if (!name.equals(ALL) && !parts.contains(name)) {
            throw new CiException("[%s] is no slice: expected %s or one of %s".formatted(name, ALL, parts));
        }
        return new Plan(entries(name.equals(ALL) ? parts : List.of(name)).toList());
    }

    /** Returns the slice of a turn. */
    String sliceOf(Turn turn) {
        return slices.rotating().get(turn.number() % slices.rotating().size());
    }

    /** Selects the gate, the slice of a turn, and the changed tests of the other slices. */
    Plan forTurn(Turn turn) {
        List<String> parts = List.of(Slices.GATE, sliceOf(turn));
        var others = classes.stream().filter(type -> type.hasSlowTests() && !parts.contains(slices.of(type))).toList();
        var changed = changed(others, turn).stream().map(type -> new Plan.Entry(CHANGED, type.id()));
        return new Plan(Stream.concat(entries(parts), changed).toList());
    }

    /** Includes the classes without a known slow test, so that JUnit's tags alone decide which methods of a slice run. */
    private Stream<Plan.Entry> entries(List<String> parts) {
        return classes.stream().filter(type -> parts.contains(slices.of(type)))
                .map(type -> new Plan.Entry(slices.of(type), type.id()));
    }

    /** Takes the edited classes before the users of edited helpers, and cheap classes first. Prints those that exceed the share. */
    private List<TestClass> changed(List<TestClass> candidates, Turn turn) {
        var times = ClassTimes.read(root.resolve(".ci/times"));
        var byCost = candidates.stream().sorted(Comparator.comparingDouble(type -> times.of(type.id()))).toList();
        var touched = new LinkedHashSet<>(TouchedTests.edited(byCost, turn.changed()));
        touched.addAll(TouchedTests.users(root, byCost, turn.changed()));
        touched.addAll(TouchedTests.ofScripts(root, byCost, turn.changed()));
        var taken = new ArrayList<TestClass>();
        double left = CHANGED_SHARE * times.total();
        for (TestClass type : touched) {
            if (times.of(type.id()) <= left) {
                left -= times.of(type.id());
                taken.add(type);
            } else {
                out.printf(
                        "WARNING: the changed tests exceed their share, so [%s] is left out. Run it with .ci/run %s%n",
                        type.name(), slices.of(type));
            }
        }
        return taken;
    }
}
