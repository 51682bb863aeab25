package dev.detsim.junit.engine;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.commons.util.ClassNamePatternFilterUtils;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.TestTag;

/** The annotations of Jupiter and jqwik that the engine itself reads, by name, because neither has to be on the class path. */
public final class Jupiter {
    /** Marks a method that Jupiter invokes several times, such as a {@code @ParameterizedTest}. */
    public static final String TEST_TEMPLATE = "org.junit.jupiter.api.TestTemplate";
    /** Marks a method that returns dynamic tests. */
    public static final String TEST_FACTORY = "org.junit.jupiter.api.TestFactory";
    /** Marks a plain test. */
    public static final String TEST = "org.junit.jupiter.api.Test";
    /** Marks a property or an example of jqwik. */
    public static final String PROPERTY = "net.jqwik.api.Property";
    /** The class of Jupiter's test engine. */
    public static final String ENGINE = "org.junit.jupiter.engine.JupiterTestEngine";
    /** The package of Jupiter's annotations, with a final dot. */
    static final String JUPITER_API = "org.junit.jupiter.api.";
    /** The package of jqwik's annotations, with a final dot. */
    static final String JQWIK_API = "net.jqwik.api.";

    private Jupiter() {
    }

    /** Returns whether Jupiter or jqwik would run a method if it had no {@code @Simulation}. */
    public static boolean isTest(Method method) {
        return Annotations.on(method).map(Annotations::name)
                .anyMatch(Set.of(TEST, TEST_TEMPLATE, TEST_FACTORY, PROPERTY)::contains);
    }

    /** Returns the name that an annotation gives to an element that is not in the {@link JupiterTree}. */
    static Optional<String> displayName(AnnotatedElement element) {
        return Stream.of(JQWIK_API + "Label", JUPITER_API + "DisplayName")
                .flatMap(name -> Annotations.find(element, name).stream()).map(Jupiter::text)
                .filter(Predicate.not(String::isBlank)).findFirst();
    }

    /** Returns the tags that the framework with this API package sees on these elements. */
    static Stream<TestTag> tags(List<AnnotatedElement> elements, String api) {
        return elements.stream().flatMap(element -> Annotations.findRepeatable(element, api + "Tag")).map(Jupiter::text)
                .filter(TestTag::isValid).map(TestTag::create);
    }

    /** Returns the reason why the framework with this API package skips an element; empty if it does not. */
    static Optional<String> disabled(AnnotatedElement element, String api) {
        return Annotations.find(element, api + "Disabled").map(Jupiter::text)
                .map(reason -> reason.isBlank() ? element + " is @Disabled" : reason);
    }

    /** Returns whether the parameters may deactivate {@code @Disabled}. Jupiter then decides when it runs the test. */
    static boolean mayIgnoreDisabled(ConfigurationParameters parameters) {
        try {
            return parameters.get("junit.jupiter.conditions.deactivate").filter(
                    patterns -> ReflectionSupport.tryToLoadClass("org.junit.jupiter.engine.extension.DisabledCondition")
                            .toOptional().map(ReflectionSupport::newInstance)
                            .filter(ClassNamePatternFilterUtils.excludeMatchingClasses(patterns)).isEmpty())
                    .isPresent();
        } catch (RuntimeException | LinkageError inaccessible) {
            return true;
        }
    }

    private static String text(Annotation annotation) {
        return (String) Annotations.value(annotation);
    }
}
