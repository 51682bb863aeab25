package dev.detsim.runner.finding;

import dev.detsim.ErrorHandlingError;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.secret.Secrets;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.HandlingBug;
import dev.detsim.core.trace.HandlingOracle;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.common.Remedy;
import dev.detsim.runner.sweep.FailureKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.opentest4j.MultipleFailuresError;

/**
 * Divides a failure into its {@link FailurePart}s. Each rule that makes entries more precise also gives them other identifiers, so that an
 * entry of an earlier release keeps excusing what it has excused, and a new one does not.
 *
 * @param test     the name of the test, as an entry has it
 * @param symptoms the symptoms at the failure
 */
record FailureParts(FailureIds ids, String test, String testId, Symptoms symptoms) {
    /** Maximum number of characters of a message that is shown. */
    private static final int LONGEST_MESSAGE = 500;
    /** Maximum number of methods that the entry of a hang names. */
    private static final int MOST_METHODS = 3;
    /** The cause of a failure at which all nodes were in service. */
    private static final String NO_CAUSE = "none";

    List<FailurePart> of(Throwable thrown) {
        var bug = ErrorHandlingError.bugOf(thrown);
        if (bug.isPresent()) {
            return List.of(of(bug.get()));
        }
        String broad = ids.of(testId, thrown);
        String base = FailureIdentity.isExplained(thrown, symptoms) ? ids.withoutCauses(testId, thrown) : broad;
        var own = causes().flatMap(cause -> entries(thrown, base).map(each -> each.part(cause,
                List.of(broad, cause.addTo(base), cause.addTo(each.olderId)), false)));
        var suppressed = FailureIds.withInner(thrown, each -> Stream.of(each.getSuppressed())).stream().skip(1)
                .flatMap(other -> entries(other, ids.of(testId, other))
                        .map(each -> each.part(Cause.UNKNOWN, List.of(ids.of(testId, other), each.olderId), true)));
        return Stream.concat(own, suppressed).toList();
    }

    /** The entry names the top-level class of the place. A search keeps only the worst bug of a place, so that one's entry excuses the others. */
    private FailurePart of(HandlingBug bug) {
        var stated = new StatedFailure(ErrorHandlingError.class.getName(), bug.method(), bug.oracle().headline());
        var worse = Stream.of(HandlingOracle.values())
                .flatMap(oracle -> Stream.of(true, false)
                        .map(isFailure -> new HandlingBug(oracle, isFailure, bug.place(), bug.cause(), bug.isOfClass(),
                                List.of())))
                .filter(other -> other.identity().equals(bug.identity())
                        && HandlingBug.WORST_FIRST.compare(other, bug) <= 0);
        return new FailurePart(
                new BaselineEntry(bug.place().getClassName().replaceFirst("(?<=\\w)\\$.*", ""), stated,
                        Optional.of(ids.of(bug))),
                worse.flatMap(other -> Stream.of(ids.of(other).toString(), ids.withoutOverload(other))).distinct()
                        .toList(),
                false, "");
    }

    /** If all nodes were in service, the identifier says so. Otherwise its entry would excuse a later crash loop too. */
    private Stream<Cause> causes() {
        var causes = ServerCauses.of(symptoms).keySet();
        if (causes.isEmpty()) {
            return Stream.of(symptoms.hasNodes() ? new Cause(NO_CAUSE, "") : Cause.UNKNOWN);
        }
        return causes.stream()
                .flatMap(text -> ServerCauses.callersOf(text, symptoms).map(callers -> new Cause(text, callers)));
    }

    /** Why a server was out of service, and the callers of its exception. Both can be empty. */
    private record Cause(String text, String callers) {
        static final Cause UNKNOWN = new Cause("", "");

        String addTo(String id) {
            return text.isEmpty() ? id : FileNames.hash(id + " " + text);
        }
    }

    /** Returns one entry for each failure that an exception has collected, or else one for the exception itself. */
    private Stream<Entry> entries(Throwable thrown, String id) {
        if (FailureKind.of(thrown).isHang()) {
            String hang = ids.withWaits(id, symptoms.places());
            return Stream.of(new Entry(test, withRemark(StatedFailure.of(thrown), "waits in", waitingMethods()), hang,
                    hang, ""));
        }
        var collected = FailureKeys.chain(thrown).flatMap(each -> CollectedFailures.of(each).stream())
                .flatMap(each -> FailureIds.withInner(each, inner -> Stream
                        .concat(Stream.of(inner.getSuppressed()), CollectedFailures.of(inner).stream())).stream())
                .toList();
        if (collected.isEmpty()) {
            return Stream.of(entry(thrown, FailureKeys.chain(thrown).anyMatch(ProgramFrames::isSoftAssert)
                    ? ids.withAssertions(id, symptoms.places()) : ids.withTrimmedFrames(id, thrown)));
        }
        var identifiers = ids.ofCollected(testId, thrown, collected);
        return IntStream.range(0, collected.size())
                .mapToObj(index -> entry(collected.get(index), identifiers.get(index)));
    }

    private Entry entry(Throwable thrown, String id) {
        return new Entry(test, StatedFailure.of(thrown), ids.withHelpers(id, thrown), id, messageOf(thrown));
    }

    private String waitingMethods() {
        var methods = symptoms.places().stream().map(place -> Location.original(place.getFirst()))
                .map(frame -> StatedFailure.withoutGeneratedParts(frame.getClassName() + "." + frame.getMethodName()))
                .distinct().sorted().toList();
        return methods.stream().limit(MOST_METHODS)
                .collect(Collectors.joining(", ", "", methods.size() > MOST_METHODS ? " and others" : ""));
    }

    static StatedFailure withRemark(StatedFailure stated, String label, String text) {
        return text.isEmpty() ? stated : new StatedFailure(stated.type(), stated.method(),
                BaselineEntry.printable(stated.message() + " (" + label + ": " + text + ")"));
    }

    /** Returns the messages of an exception and its causes. Those of detsim's own errors describe the run, and that of {@code assertAll} repeats its parts. */
    private static String messageOf(Throwable thrown) {
        var text = new StringBuilder();
        FailureKeys.chain(thrown).takeWhile(each -> !ProgramFrames.isTooFewOperations(each)
                && !StatedFailure.typeOf(each).equals(MultipleFailuresError.class.getName()))
                .filter(each -> !StatedFailure.typeOf(each).matches("dev\\.detsim\\.(runner\\.sweep\\.)?\\w+Error"))
                .map(each -> Remedy.shortened(Secrets.mask(StatedFailure.textOf(each)), LONGEST_MESSAGE, _ -> " …")
                        .replaceAll("\\s+", " ").strip())
                .filter(message -> text.indexOf(message) < 0)
                .forEach(message -> text.append(text.isEmpty() ? "" : "; caused by: ").append(message));
        return text.toString();
    }

    /** A part without its cause in a server. Its older identifier lacks the helper methods of the tests. */
    private record Entry(String test, StatedFailure symptom, String id, String olderId, String message) {
        FailurePart part(Cause cause, List<String> olderIds, boolean isSuppressed) {
            var stated = withRemark(symptom, "server", cause.text.equals(NO_CAUSE) ? "" : cause.text);
            return new FailurePart(
                    new BaselineEntry(test, stated, Optional.of(EntryId.parse(cause.addTo(id + cause.callers)))),
                    olderIds,
                    isSuppressed, message);
        }
    }
}
