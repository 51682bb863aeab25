package dev.detsim.junit.engine;

import dev.detsim.Sim;
import dev.detsim.core.race.RaceRules;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.option.Durations;
import dev.detsim.runner.option.Form;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for a simulation's method, and for those that run before and after it. */
final class MethodRules {
    private static final String MODIFIERS = """
            %s is on a method that is [%s]: expected an instance method that is neither private nor abstract. \
            Remove the modifier or the annotation.""";
    private static final String PARAMETERS = """
            %s is on a method with the parameters [%s]: expected no parameters, or one dev.detsim.Sim. Create the \
            other values in the method body.""";
    private static final String RESULT =
            "%s is on a method that returns [%s]: expected void. Assert on the result instead of returning it.";
    private static final String SEEDS =
            "seeds is [%d]: expected at least 1. To skip the test, use @Disabled.";
    private static final String SEED_AND_SEEDS = """
            both seed %s and seeds [%d] are set: expected only one of them. Remove one, or move it to a second \
            @Simulation method.""";
    private static final String TIME_LIMIT =
            "timeLimit is [%s]: expected %s, greater than zero. For example, write timeLimit = \"%s\".";
    private static final String DATE = "date is [%s]: expected %s. For example, write date = \"%s\".";
    private static final String RACES = "races is [%s]: expected %s. For example, write races = \"fail\".";
    private static final String TWO_ENGINES =
            "the method has both @Simulation and [@%s]: expected only one test annotation. Remove one of them.";
    private static final String ARGUMENTS = """
            \sTo vary the arguments, choose them in the test, for example with ThreadLocalRandom, which follows the \
            seed. Or write one @Simulation method for each case.""";
    private static final String STRAY = """
            [@%s] is on a method with a dev.detsim.Sim parameter: expected @Simulation, which supplies that \
            parameter. Replace the annotation with @Simulation.""";
    private static final String NOT_HONOURED = """
            [@%s] is not supported with @Simulation: expected only the Jupiter annotations @BeforeEach, \
            @AfterEach, @DisplayName, @Tag and @Disabled. %s""";
    private static final String PREPARE = """
            Use @BeforeEach, which runs inside the simulation once per seed, or move the @Simulation methods to a \
            separate class.""";
    private static final String ONCE =
            " To load data once for all seeds, use the static initializer of a class that you list in detsim.share.";
    private static final int MISPLACED = Modifier.PRIVATE | Modifier.STATIC | Modifier.ABSTRACT;

    private MethodRules() {
    }

    /** What is wrong with a simulation. */
    static Stream<Mistake> simulation(Method method) {
        var annotation = Objects.requireNonNull(method.getAnnotation(Simulation.class));
        var values = Stream.of(seeds(annotation), seed(annotation), timeLimit(annotation), date(annotation),
                races(annotation))
                .flatMap(Optional::stream);
        return Stream.of(signature(method, "@Simulation"), values, annotations(method)).flatMap(problems -> problems)
                .map(problem -> Mistake.in(method, problem));
    }

    /** What is probably wrong with a test of another engine that asks for a world. */
    static Mistake stray(Method method) {
        var test = Jupiter.testsOfOthers(method).findFirst().orElseThrow();
        return Mistake.in(method, STRAY.formatted(test.annotationType().getSimpleName()));
    }

    /** What is wrong with a method that runs before or after simulations. */
    static Stream<Mistake> lifecycle(Method method, String role) {
        return Stream.concat(signature(method, role), notHonoured(method)).map(problem -> Mistake.in(method, problem));
    }

    /** One message for each annotation that would have to be ignored. */
    static Stream<String> notHonoured(AnnotatedElement element) {
        return Jupiter.refused(element).map(annotation -> NOT_HONOURED.formatted(
                annotation.annotationType().getSimpleName(), remedy(Annotations.name(annotation))));
    }

    private static String remedy(String annotation) {
        return switch (annotation) {
            case Jupiter.BEFORE_ALL -> PREPARE + ONCE;
            case Jupiter.TIMEOUT -> "Use @Simulation(timeLimit = \"30s\"), which limits virtual time.";
            case Jupiter.TEMP_DIR ->
                "Put it on an instance field of type Path or File, or call Files.createTempDirectory.";
            default -> PREPARE;
        };
    }

    private static Stream<String> signature(Method method, String role) {
        return Stream.of(modifiers(method, role), parameters(method, role), result(method, role))
                .flatMap(Optional::stream);
    }

    private static Optional<String> modifiers(Method method, String role) {
        var wrong = method.getModifiers() & MISPLACED;
        return mistakeIf(wrong != 0, () -> MODIFIERS.formatted(role, Modifier.toString(wrong)));
    }

    private static Optional<String> parameters(Method method, String role) {
        var types = List.of(method.getParameterTypes());
        return mistakeIf(!types.isEmpty() && !types.equals(List.of(Sim.class)), () -> PARAMETERS.formatted(
                role, types.stream().map(Class::getName).collect(Collectors.joining(", "))));
    }

    private static Optional<String> result(Method method, String role) {
        var type = method.getReturnType();
        return mistakeIf(type != void.class, () -> RESULT.formatted(role, type.getName()));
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

    /** A test of two engines is reported as such, not for what else it brings along. */
    private static Stream<String> annotations(Method method) {
        var tests = Jupiter.testsOfOthers(method).map(Annotations::name).map(MethodRules::twoEngines).toList();
        return tests.isEmpty() ? notHonoured(method) : tests.stream();
    }

    private static String twoEngines(String other) {
        return TWO_ENGINES.formatted(other) + (other.equals(Jupiter.PARAMETERIZED_TEST) ? ARGUMENTS : "");
    }

    private static Optional<String> mistakeIf(boolean wrong, Supplier<String> text) {
        return wrong ? Optional.of(text.get()) : Optional.empty();
    }
}
