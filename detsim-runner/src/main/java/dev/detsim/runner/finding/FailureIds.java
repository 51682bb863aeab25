package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.run.TrimmedFrames;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.LeakedThreadsError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the identifiers of baseline entries. An identifier is a hash of the test's ID, and of an exception and its causes: their classes, their messages
 * without values, and the code of their lines. Users keep identifiers, so the hashed text must not change. This class is thread-safe.
 */
final class FailureIds {

    private final SourceLines lines;
    private final Set<String> testClasses;
    private final Predicate<String> isTestCode;

    FailureIds(Class<?> test) {
        lines = new SourceLines(test.getClassLoader());
        isTestCode = TestCode.of(test);
        testClasses = FileNames.lineage(test).map(type -> topLevel(type.getName())).collect(Collectors.toSet());
    }

    /** Returns an exception, followed by the others that {@code inner} finds in it and its causes, at any depth. */
    static List<Throwable> withInner(Throwable thrown, Function<Throwable, Stream<Throwable>> inner) {
        var parts = new ArrayList<>(List.of(thrown));
        var known = new HashSet<>(parts);
        for (int index = 0; index < parts.size(); index++) {
            FailureKeys.chain(parts.get(index)).flatMap(inner)
                    .filter(each -> !StatedFailure.isAssumption(each) && known.add(each)).forEach(parts::add);
        }
        return parts;
    }

    synchronized String of(String id, Throwable thrown) {
        return FileNames.hash(id + FailureKeys.chain(thrown).map(this::describe).toList().toString());
    }

    /**
     * Returns the identifiers of the failures that an exception has collected. Its own message quotes them, so only its classes and lines count.
     * Failures that have no code of their own, and the same words, are told apart by their order.
     */
    synchronized List<String> ofCollected(String id, Throwable collector, List<Throwable> failures) {
        String common = id + FailureKeys.chain(collector)
                .map(each -> StatedFailure.typeOf(each) + frames(each).map(lines::identify).distinct().toList())
                .toList();
        var counts = new HashMap<String, Integer>();
        var ids = new ArrayList<String>();
        for (var failure : failures) {
            String own = withTrimmedFrames(of(common, failure), failure);
            ids.add(failure instanceof CollectedFailures.Line ? FileNames.hash(own + counts.merge(own, 1, Integer::sum))
                    : own);
        }
        return ids;
    }

    /** Returns the identifier of a bug in error handling, whichever test has shown it. */
    synchronized EntryId of(HandlingBug bug) {
        var id = EntryId.parse(bug.oracle().isOfMethod() ? FileNames.hash(withoutOverload(bug) + overloadOf(bug))
                : withoutOverload(bug));
        return bug.isFailure() ? id : id.needing(List.of(Need.NOTICE));
    }

    /** Returns the same as earlier releases have printed it. */
    synchronized String withoutOverload(HandlingBug bug) {
        return FileNames.hash(
                bug.oracle().word() + " " + (bug.oracle().isOfMethod() ? bug.method() : lines.identify(bug.place())));
    }

    /** Returns the parameters of the method with a bug, if its line does not identify it. */
    synchronized String overloadOf(HandlingBug bug) {
        return bug.oracle().isOfMethod() ? lines.parametersAt(bug.place()) : "";
    }

    /** Adds what else tells the {@linkplain FailureKey keys} of two failures apart: lines in helper classes of the tests, and words after a comparison. */
    synchronized String withHelpers(String id, Throwable thrown) {
        String more = FailureKeys.chain(thrown)
                .takeWhile(each -> !ProgramFrames.isTooFewOperations(each) && !FailureKind.of(each).isHang())
                .map(each -> {
                    var counted = frames(each).collect(Collectors.toSet());
                    String words = FailureKeys.patternOf(each);
                    return ProgramFrames.of(each)
                            .filter(frame -> !counted.contains(frame) && isTestCode.test(frame.getClassName()))
                            .map(lines::identify).distinct().collect(Collectors.joining())
                            + (words.equals(StatedFailure.patternOf(each)) ? "" : words);
                }).collect(Collectors.joining());
        return more.isEmpty() ? id : FileNames.hash(id + more);
    }

    /** Returns the identifier of a hang, given that of its exception. */
    synchronized String withWaits(String id, List<List<StackTraceElement>> waits) {
        return withPlaces(id, waits.stream().map(place -> place.stream().map(lines::identifyWait)));
    }

    /** Returns the identifier of TestNG's list of failed assertions, given that of its exception and the program's frames of each. */
    synchronized String withAssertions(String id, List<List<StackTraceElement>> assertions) {
        return withPlaces(id, assertions.stream().map(place -> frames(place).map(lines::identify)));
    }

    /** Adds the code that JUnit has removed from the stack traces of an exception and its causes, if there is any. */
    synchronized String withTrimmedFrames(String id, Throwable thrown) {
        var places = FailureKeys.chain(thrown).map(TrimmedFrames::of).filter(place -> !place.isEmpty()).toList();
        return places.isEmpty() ? id : withAssertions(id, places);
    }

    private static String withPlaces(String id, Stream<Stream<String>> places) {
        return FileNames.hash(id + " at " + places
                .map(place -> place.filter(code -> !code.isEmpty()).toList().toString()).distinct().sorted().toList());
    }

    synchronized String withoutCauses(String id, Throwable thrown) {
        return FileNames.hash(id + describe(thrown));
    }

    private String describe(Throwable thrown) {
        var code = FailureKind.of(thrown).isHang() ? ProgramFrames.of(thrown).map(lines::identifyWait).sorted()
                : frames(thrown).map(lines::identify);
        return StatedFailure.typeOf(thrown) + message(thrown) + code.distinct().toList();
    }

    /** Leaked threads and data races have no stack trace that tells them apart. */
    private static String message(Throwable thrown) {
        if (FailureKind.of(thrown) == FailureKind.LEAKED_THREADS) {
            return LeakedThreadsError.threadsOf(thrown).map(name -> name.replaceAll("\\d+", "")).distinct().sorted()
                    .toList().toString();
        }
        // TestNG's soft assertions list their failures in one message, and suppress none.
        if (ProgramFrames.isSoftAssert(thrown)) {
            return thrown.toString().lines().map(AssertionError::new).map(StatedFailure::patternOf).toList().toString();
        }
        return StatedFailure.patternOf(thrown) + (thrown instanceof DataRaceError race ? race.identity() : "");
    }

    private Stream<StackTraceElement> frames(Throwable thrown) {
        return frames(ProgramFrames.of(thrown).toList());
    }

    /** Leaves out the libraries between the test and the innermost frames, so that an upgrade rarely changes an identifier. */
    private Stream<StackTraceElement> frames(List<StackTraceElement> frames) {
        return Stream.concat(frames.stream().takeWhile(frame -> !isOfTest(frame)).limit(FailureKeys.INNERMOST_FRAMES),
                frames.stream().filter(this::isOfTest));
    }

    private boolean isOfTest(StackTraceElement frame) {
        return testClasses.contains(topLevel(frame.getClassName()));
    }

    private static String topLevel(String className) {
        return className.replaceFirst("\\$.*", "");
    }
}
