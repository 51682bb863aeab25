package dev.detsim.junit.engine;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    private Jupiter() {
    }

    /** Returns whether Jupiter or jqwik would run a method if it had no {@code @Simulation}. */
    public static boolean isTest(Method method) {
        return find(method, TEST, TEST_TEMPLATE, TEST_FACTORY, PROPERTY).findAny().isPresent();
    }

    static Optional<String> displayName(AnnotatedElement element) {
        return texts(find(element, "org.junit.jupiter.api.DisplayName", "net.jqwik.api.Label"))
                .filter(Predicate.not(String::isBlank)).findFirst();
    }

    static Stream<TestTag> tags(AnnotatedElement element) {
        var repeated = find(element, "org.junit.jupiter.api.Tags", "net.jqwik.api.TagList")
                .flatMap(tags -> Stream.of((Annotation[]) Annotations.value(tags)));
        return texts(Stream.concat(find(element, "org.junit.jupiter.api.Tag", "net.jqwik.api.Tag"), repeated))
                .filter(TestTag::isValid).map(TestTag::create);
    }

    /** Returns the reason why an element is disabled; empty if it is not. */
    static Optional<String> disabled(AnnotatedElement element) {
        return texts(find(element, "org.junit.jupiter.api.Disabled", "net.jqwik.api.Disabled"))
                .map(reason -> reason.isBlank() ? element + " is @Disabled" : reason).findFirst();
    }

    private static Stream<Annotation> find(AnnotatedElement element, String... names) {
        return Annotations.on(element).filter(annotation -> List.of(names).contains(Annotations.name(annotation)));
    }

    private static Stream<String> texts(Stream<Annotation> annotations) {
        return annotations.map(Annotations::value).map(String.class::cast);
    }
}
