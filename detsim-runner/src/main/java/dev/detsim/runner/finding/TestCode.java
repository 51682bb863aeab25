package dev.detsim.runner.finding;

import dev.detsim.runner.common.FileNames;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Tells the code of the tests from other code. Test code is in the same directory or jar as the test class, or is one of its supertypes. */
final class TestCode extends ClassValue<Predicate<String>> {
    private static final TestCode BY_TEST = new TestCode();

    private TestCode() {
    }

    /** Returns a thread-safe test for the names of classes. */
    static Predicate<String> of(Class<?> test) {
        return BY_TEST.get(test);
    }

    @Override
    protected Predicate<String> computeValue(Class<?> test) {
        var root = rootOf(test, test.getName());
        var known = new ConcurrentHashMap<String, Boolean>();
        FileNames.lineage(test).forEach(type -> known.put(type.getName(), true));
        return name -> known.computeIfAbsent(name, _ -> rootOf(test, name).equals(root));
    }

    private static Optional<String> rootOf(Class<?> test, String className) {
        String file = "/" + className.replace('.', '/') + ".class";
        // The URL encodes special characters, so the file is removed by its number of segments.
        return Optional.ofNullable(test.getResource(file)).map(url -> url.toString()
                .replaceFirst("(/[^/]*){" + file.chars().filter(each -> each == '/').count() + "}$", ""));
    }
}
