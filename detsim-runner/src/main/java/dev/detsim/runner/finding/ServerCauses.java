package dev.detsim.runner.finding;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.Forms;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.SystemCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Identifies the reasons why nodes were out of service at a failure. Baseline entries hash the texts of {@link #of}, so those must not change. */
final class ServerCauses {
    private static final String TEST_NODE = "test";

    private ServerCauses() {
    }

    /** Returns one symptom for each distinct reason, by its identifying text. That has no node, no line number and no value. */
    static SortedMap<String, Symptom> of(Symptoms symptoms) {
        var causes = new TreeMap<String, Symptom>();
        symptoms.causes()
                .forEach(cause -> causes.putIfAbsent(StatedFailure.withoutGeneratedParts(identify(cause)), cause));
        return causes;
    }

    /**
     * Returns the reasons that can identify a bug, the earliest first. Their IDs include the callers of an exception, because different bugs
     * can end in the same helper method. A timeout or a silent exit is only a symptom.
     */
    static List<FailureProfile.Cause> known(Symptoms symptoms) {
        var causes = new LinkedHashMap<String, FailureProfile.Cause>();
        for (Symptom cause : symptoms.causes()) {
            if (cause.thrown().map(thrown -> !CauseKeys.isTimeout(thrown.type()))
                    .orElseGet(() -> !cause.message().matches("exits with status -?\\d+"))) {
                String id = StatedFailure.withoutGeneratedParts(identify(cause))
                        + cause.thrown().stream().flatMap(thrown -> thrown.frames().stream()).map(Location::method)
                                .toList();
                causes.putIfAbsent(id, new FailureProfile.Cause(id, cause));
            }
        }
        return List.copyOf(causes.values());
    }

    /** Returns each distinct list of callers with which a reason of {@link #of} was thrown; an empty text if it is no exception, or only a symptom. */
    static Stream<String> callersOf(String reason, Symptoms symptoms) {
        var callers = known(symptoms).stream()
                .filter(cause -> StatedFailure.withoutGeneratedParts(identify(cause.symptom())).equals(reason))
                .map(cause -> cause.symptom().thrown().stream().flatMap(thrown -> thrown.frames().stream().skip(1))
                        .map(Location::method)
                        .collect(Collectors.joining(" ")))
                .distinct().sorted().toList();
        return callers.isEmpty() ? Stream.of("") : callers.stream();
    }

    /** Returns the errors that the nodes besides that of the test have logged, the earliest first. */
    static List<FailureProfile.Cause> loggedErrors(Symptoms symptoms) {
        var errors = new LinkedHashMap<String, FailureProfile.Cause>();
        symptoms.all().stream()
                .filter(symptom -> symptom.type() == Symptom.Type.ERROR && !symptom.first().node().equals(TEST_NODE))
                .map(error -> new FailureProfile.Cause(identifyLogged(error), error))
                .forEach(error -> errors.putIfAbsent(error.id(), error));
        return List.copyOf(errors.values());
    }

    /** The handler that logs an injected error has the bug, whichever call has got that error. Any other exception tells bugs apart. */
    private static String identifyLogged(Symptom error) {
        boolean isInjected = error.thrown()
                .filter(thrown -> Stream.of(SystemCall.values()).flatMap(call -> call.errors().stream())
                        .anyMatch(known -> thrown.message().contains(known.message())))
                .isPresent();
        return isInjected && !error.message().isBlank() ? Forms.of(error.message()) : error.form();
    }

    private static String identify(Symptom cause) {
        return cause.type() == Symptom.Type.LOCK ? cause.form()
                : cause.thrown()
                        .map(thrown -> thrown.type() + " in " + thrown.method() + ": " + pattern(thrown.message()))
                        .orElseGet(() -> pattern(cause.message()));
    }

    private static String pattern(String message) {
        return StatedFailure.patternOf(new AssertionError(message));
    }
}
