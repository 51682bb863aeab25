package dev.detsim.junit.host;

import dev.detsim.core.race.RaceRules;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.core.trace.Durations;
import dev.detsim.junit.Simulation;
import dev.detsim.junit.engine.Annotations;
import dev.detsim.junit.engine.Jupiter;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.runner.option.Form;
import dev.detsim.runner.option.Searches;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The rules for a simulation's method. */
final class MethodRules {
    private static final String MODIFIERS = """
            @Simulation is on a method that is [%s]: expected an instance method that is neither private nor abstract. \
            Remove the modifier or the annotation.""";
    private static final String RESULT =
            "@Simulation is on a method that returns [%s]: expected void. Assert on the result instead of returning it.";
    private static final String SEEDS =
            "seeds is [%d]: expected at least 1. To skip the test, use @Disabled.";
    private static final String SEED_AND_SEEDS = """
            both seed %s and seeds [%d] are set: expected only one of them. Remove one, or move it to a second \
            @Simulation method.""";
    private static final String TIME_LIMIT =
            "timeLimit is [%s]: expected %s, greater than zero. For example, write timeLimit = \"%s\".";
    private static final String DATE = "date is [%s]: expected %s. For example, write date = \"%s\".";
    private static final String RACES = "races is [%s]: expected %s. For example, write races = \"fail\".";
    private static final String SYMPTOMS = "symptoms is [%s]: expected %s. For example, write symptoms = \"fail\".";
    private static final String ENUMERATE =
            "enumerate is [%s]: expected %s. For example, write enumerate = \"faults\".";
    private static final String TWO_ENGINES =
            "the method has both @Simulation and [@%s]: expected only one test annotation. Remove one of them.";
    private static final String STRAY = """
            a plain test has a [dev.detsim.Sim] parameter: expected @Simulation, which supplies that parameter. Add \
            @Simulation to the method or its class, or use it instead of @Test.""";
    private static final Set<String> OTHER_FRAMEWORKS = Set.of("org.junit.Test", "org.testng.annotations.Test");
    private static final int MISPLACED = Modifier.PRIVATE | Modifier.STATIC | Modifier.ABSTRACT;

    private MethodRules() {
    }

    /** What is wrong with a simulation. */
    static Stream<String> simulation(SimulatedTest test) {
        var method = test.method();
        var values = test.annotation().stream().flatMap(annotation -> Stream.of(seeds(annotation), seed(annotation),
                timeLimit(annotation), date(annotation), races(annotation), symptoms(annotation),
                enumerate(annotation)));
        var hasResult = test.isProperty() || Annotations.isPresent(method, Jupiter.TEST_FACTORY);
        var signature =
                Stream.of(modifiers(method), result(method).filter(_ -> !hasResult),
                        mistakeIf(test.annotation().isEmpty() && !test.isProperty(), () -> STRAY));
        var others = Annotations.on(method).map(Annotations::name).filter(OTHER_FRAMEWORKS::contains)
                .map(TWO_ENGINES::formatted);
        return in(method, Stream.concat(Stream.concat(signature, values).flatMap(Optional::stream), others));
    }

    private static Stream<String> in(Method method, Stream<String> problems) {
        return problems.map(problem -> "method %s.%s: %s".formatted(method.getDeclaringClass().getName(),
                SimulatedTest.signature(method, Class::getName), problem));
    }

    private static Optional<String> modifiers(Method method) {
        var wrong = method.getModifiers() & MISPLACED;
        return mistakeIf(wrong != 0, () -> MODIFIERS.formatted(Modifier.toString(wrong)));
    }

    private static Optional<String> result(Method method) {
        var type = method.getReturnType();
        return mistakeIf(type != void.class, () -> RESULT.formatted(type.getName()));
    }

    private static Optional<String> seeds(Simulation annotation) {
        return mistakeIf(annotation.seeds() < 1, () -> SEEDS.formatted(annotation.seeds()));
    }

    private static Optional<String> seed(Simulation annotation) {
        var both = annotation.seed().length > 0 && annotation.seeds() != Simulation.DEFAULT_SEEDS;
        return mistakeIf(both, () -> SEED_AND_SEEDS.formatted(Arrays.toString(annotation.seed()), annotation.seeds()));
    }

    private static Optional<String> timeLimit(Simulation annotation) {
        var text = annotation.timeLimit();
        var fits = Durations.parse(text).filter(Duration::isPositive).isPresent();
        return mistakeIf(!fits, () -> TIME_LIMIT.formatted(text, Durations.EXPECTED, Simulation.DEFAULT_TIME_LIMIT));
    }

    private static Optional<String> date(Simulation annotation) {
        var form = Form.DATE;
        return mistakeIf(!annotation.date().isEmpty() && !form.accepts(annotation.date()),
                () -> DATE.formatted(annotation.date(), form.expected(), form.example()));
    }

    private static Optional<String> races(Simulation annotation) {
        return mistakeIf(RaceRules.parse(annotation.races()).isEmpty(),
                () -> RACES.formatted(annotation.races(), RaceRules.EXPECTED));
    }

    private static Optional<String> symptoms(Simulation annotation) {
        return mistakeIf(SymptomRules.parse(annotation.symptoms()).isEmpty(),
                () -> SYMPTOMS.formatted(annotation.symptoms(), SymptomRules.EXPECTED));
    }

    private static Optional<String> enumerate(Simulation annotation) {
        return mistakeIf(Searches.parse(annotation.enumerate()).isEmpty(),
                () -> ENUMERATE.formatted(annotation.enumerate(), Searches.EXPECTED));
    }

    private static Optional<String> mistakeIf(boolean wrong, Supplier<String> text) {
        return wrong ? Optional.of(text.get()) : Optional.empty();
    }
}
