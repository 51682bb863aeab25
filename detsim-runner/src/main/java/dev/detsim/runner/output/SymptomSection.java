package dev.detsim.runner.output;

import dev.detsim.RunResult;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.finding.SymptomText;
import dev.detsim.runner.sweep.FailureKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The section of a failure report with the symptoms that passing runs rarely have. */
final class SymptomSection {
    /** Maximum number of symptoms that are shown for one exception. */
    private static final int MOST_OF_ONE_EXCEPTION = 2;
    /** A symptom that this share of the passing runs has is routine. */
    private static final double ROUTINE = 0.5;
    /** Added to each share, so that the type decides among symptoms that almost no passing run has. */
    private static final double PRIOR = 0.03;
    private static final int MOST_NAME_LETTERS = 32;

    private final RunResult run;
    private final Symptoms symptoms;
    private final Rarity rarity;
    private final Set<String> causes;

    SymptomSection(RunResult run, Rarity rarity) {
        this.run = run;
        this.rarity = rarity;
        symptoms = run.recording().symptoms();
        causes = symptoms.causes().stream().map(Symptom::form).collect(Collectors.toSet());
    }

    /** Returns the section with at most so many different troubles, in the order of time; empty if there is none. */
    Optional<String> text(int most) {
        var ranked = candidates().filter(symptom -> causes.contains(symptom.form()) || rarity.share(symptom) < ROUTINE)
                .sorted(Comparator.comparingDouble(this::ordinariness))
                .collect(Collectors.groupingBy(SymptomSection::trouble, LinkedHashMap::new, Collectors.toList()));
        var shown = ranked.values().stream().limit(most).flatMap(SymptomSection::telling)
                .sorted(Comparator.comparingLong((Symptom symptom) -> symptom.first().nanos())
                        .thenComparingInt(symptoms.all()::indexOf))
                .toList();
        if (shown.isEmpty()) {
            return Optional.empty();
        }
        var heading = rarity.runs() == 0 ? "Symptoms (no passing run to compare with)"
                : "Symptoms that passing runs rarely have";
        return Optional.of(IntStream.range(0, shown.size())
                .mapToObj(i -> row(shown.get(i), i == 0 || !trouble(shown.get(i)).equals(trouble(shown.get(i - 1)))))
                .collect(Collectors.joining("",
                        heading + (ranked.size() > most ? " (" + most + " of " + ranked.size() + ")" : "") + ":", "")));
    }

    /** The exception that fails the run is already in the headline. */
    private Stream<Symptom> candidates() {
        var headline = run.failure().filter(_ -> FailureKind.UNCAUGHT.ended(run)).map(Throwable::getCause).stream()
                .flatMap(CauseChain::of)
                .map(StatedFailure::typeOf).toList();
        var forms = new HashSet<String>();
        return Stream.concat(symptoms.all().stream(), symptoms.causes().stream())
                .filter(symptom -> forms.add(symptom.form()))
                .filter(symptom -> symptom.type() != Symptom.Type.THREAD_END || symptom.count() > 1
                        || symptom.thrown().filter(thrown -> headline.contains(thrown.type())).isEmpty());
    }

    private double ordinariness(Symptom symptom) {
        int weight = switch (symptom.type()) {
            case OPERATION -> 1;
            case WARNING -> symptom.thrown().isPresent() ? 3 : 2;
            case ERROR -> 10;
            case LOCK, THREAD_END, EXIT -> 20;
        };
        boolean isBug =
                symptom.thrown().map(ExceptionSummary::type).filter(ExceptionSummary::isProgrammingError).isPresent();
        return causes.contains(symptom.form()) ? 0 : (rarity.share(symptom) + PRIOR) / (isBug ? 20 : weight);
    }

    private static String trouble(Symptom symptom) {
        return symptom.thrown().map(ExceptionSummary::form).orElse(symptom.form());
    }

    /** Of the symptoms with one exception, the most unusual one and the first one with another message say enough. */
    private static Stream<Symptom> telling(List<Symptom> same) {
        return Stream.concat(same.stream().limit(1), same.stream().skip(1).filter(other -> !other.message().isEmpty()))
                .limit(MOST_OF_ONE_EXCEPTION);
    }

    private String row(Symptom symptom, boolean showsException) {
        String counts = Stream.of(symptom.count() == 1 ? "" : Figures.count(symptom.count(), "time"),
                rarity.runs() == 0 ? ""
                        : "in " + Figures.count(rarity.runsWith(symptom)) + " of "
                                + Figures.count(rarity.runs(), "passing run"))
                .filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
        var lines = Stream.concat(SymptomText.withoutLoggerPackage(symptom.message()).lines(),
                symptom.thrown().filter(_ -> showsException || symptom.message().isEmpty())
                        .map(SymptomText::exception).stream().flatMap(String::lines))
                .filter(line -> !line.isBlank()).toList();
        return "\n  %s  %s  %s%s%s".formatted(Timeline.time(symptom.first().nanos(), run.nanos()),
                Plain.shortened(Plain.name(symptom.first().place()), MOST_NAME_LETTERS),
                lines.stream().findFirst().orElse(""),
                counts.isEmpty() ? "" : " (" + counts + ")", lines.size() < 2 ? "" : "\n      "
                        + String.join(" ", lines.subList(1, lines.size()).stream().map(String::strip).toList()));
    }
}
