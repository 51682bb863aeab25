package dev.detsim.runner.identity;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.baseline.BaselineEntry;
import dev.detsim.runner.field.SourceLines;
import dev.detsim.runner.sweep.DataRaceError;
import dev.detsim.runner.sweep.FailureKind;
import dev.detsim.runner.sweep.FileNames;
import dev.detsim.runner.sweep.LeakedThreadsError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the identifiers of baseline entries. An identifier is a hash of the test's ID, and of an exception and its causes: their classes, their messages
 * without values, and the code of their lines. Users keep identifiers, so the hashed text must not change. This class is thread-safe.
 */
final class FailureIds {

    private final SourceLines lines;
    private final Set<String> testClasses;

    FailureIds(Class<?> test) {
        lines = new SourceLines(test.getClassLoader());
        testClasses = FileNames.lineage(test).map(type -> topLevel(type.getName())).collect(Collectors.toSet());
    }

    synchronized List<BaselineEntry> entries(String test, String id, Throwable thrown) {
        var parts = new ArrayList<>(List.of(thrown));
        for (int index = 0; index < parts.size(); index++) {
            FailureKeys.chain(parts.get(index)).flatMap(each -> Stream.of(each.getSuppressed()))
                    .filter(each -> !StatedFailure.isAssumption(each) && !parts.contains(each)).forEach(parts::add);
        }
        return parts.stream().map(part -> new BaselineEntry(BaselineEntry.printable(test), StatedFailure.of(part),
                Optional.of(FileNames.hash(id + FailureKeys.chain(part).map(this::describe).toList().toString()))))
                .toList();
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
        if (Stream.of(thrown.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("org.testng.asserts.SoftAssert"))) {
            return thrown.toString().lines().map(AssertionError::new).map(StatedFailure::patternOf).toList().toString();
        }
        return StatedFailure.patternOf(thrown) + (thrown instanceof DataRaceError race ? race.identity() : "");
    }

    /** Leaves out the libraries between the test and the innermost frames, so that an upgrade rarely changes an identifier. */
    private Stream<StackTraceElement> frames(Throwable thrown) {
        var frames = ProgramFrames.of(thrown).toList();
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
