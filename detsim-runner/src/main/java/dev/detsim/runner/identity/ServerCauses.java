package dev.detsim.runner.identity;

import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import java.util.SortedMap;
import java.util.TreeMap;

/** Identifies the reasons why nodes were out of service at a failure. Baseline entries hash these texts, so they must not change. */
final class ServerCauses {
    private ServerCauses() {
    }

    /** Returns one symptom for each distinct reason, by its identifying text. That has no node, no line number and no value. */
    static SortedMap<String, Symptom> of(Symptoms symptoms) {
        var causes = new TreeMap<String, Symptom>();
        symptoms.causes()
                .forEach(cause -> causes.putIfAbsent(StatedFailure.withoutGeneratedParts(identify(cause)), cause));
        return causes;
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
