package dev.detsim.runner.output;

import dev.detsim.DeadlockError;
import dev.detsim.runner.common.FileNames;
import dev.detsim.runner.output.SeedReport.Cause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An ordinary JUnit test that has the threads of a failing one take turns as they did then. It runs that one in a plain JVM, in which threads
 * stop as at breakpoints: so the code stays as it is, and can be stopped between two instructions of a line. Only a test that fails alike is left.
 */
final class OrderTest {
    private static final String TEMPLATE = "OrderTest.txt";
    private static final Pattern PART = Pattern.compile("\\$\\{(\\w+)}");
    /** What the template says of a deadlock. */
    private static final String STUCK = "all threads are blocked:";
    /** Orders that are tried, the likeliest first; each takes a JVM. */
    private static final int MOST_TRIES = 12;
    /** So often it has to fail. */
    private static final int SURE = 3;
    /** Time is real there. */
    private static final BigDecimal MOST_SECONDS = BigDecimal.TEN;

    private final Class<?> type;
    private final List<String> calls;
    private final SeedReport failure;
    private final String name;

    private OrderTest(Class<?> type, List<String> calls, SeedReport failure, Path steps) {
        this.type = type;
        this.calls = calls;
        this.failure = failure;
        name = className(type, calls.getLast(), Objects.requireNonNull(steps.toAbsolutePath().getParent()));
    }

    /** Returns the name of the generated class; it contains a hash if the folder has the file of another test under the plain name. */
    static String className(Class<?> type, String method, Path folder) {
        var plain = type.getName().substring(type.getPackageName().length()).replaceAll("[.$]", "")
                + method.substring(0, 1).toUpperCase(Locale.ROOT) + method.substring(1);
        try (var files = Files.list(folder)) {
            for (var file : files.filter(one -> one.getFileName().toString().equalsIgnoreCase(plain + "OrderTest.java"))
                    .toList()) {
                var source = Files.readString(file);
                if (!source.contains(" new " + type.getCanonicalName() + "();")
                        || !source.contains(" void " + method + "() throws")) {
                    return plain + "_" + FileNames.hash(type.getName() + "." + method) + "OrderTest";
                }
            }
            return plain + "OrderTest";
        } catch (IOException e) {
            throw new UncheckedIOException("detsim.stepsTo: expected a folder that can be read: [%s]".formatted(folder),
                    e);
        }
    }

    /**
     * Writes the test for a failing one, beside the file with the steps. Empty if other things than threads had a part in the failure, if threads
     * had their turns where none can be stopped, or if the test needs more than its class to run.
     *
     * @param type   the class of the failing test
     * @param before its methods that run before each of its tests
     */
    static Optional<Path> write(Class<?> type, List<String> before, TestReport test, Path steps) {
        var method = test.test().substring(test.test().lastIndexOf('.') + 1);
        return test.firstFailure()
                .filter(failure -> test.test().equals(type.getName() + "." + method) && Turns.isAll(failure.events())
                        && failure.seconds().compareTo(MOST_SECONDS) < 0)
                .flatMap(failure -> new OrderTest(type, Stream.concat(before.stream(), Stream.of(method)).toList(),
                        failure, steps).write(steps));
    }

    private Optional<Path> write(Path steps) {
        var orders = Turns.orders(Turns.of(failure.events(), type.getClassLoader()));
        try (var compiled = new CompiledTest(type, name, source(orders.getFirst()))) {
            var found = orders.stream().limit(compiled.isThere() ? MOST_TRIES : 0)
                    .filter(order -> IntStream.range(0, SURE).allMatch(_ -> isAlike(compiled.failure(order))))
                    .findFirst();
            return found.isEmpty() ? Optional.empty()
                    : Optional.of(Files.writeString(steps.resolveSibling(name + ".java"), source(found.get())));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write the plain JUnit test [%s]: expected a writable directory for detsim.stepsTo"
                            .formatted(name),
                    e);
        }
    }

    private boolean isAlike(String text) {
        return Stream.iterate(failure.cause(), Optional::isPresent, cause -> cause.flatMap(Cause::cause))
                .map(Optional::orElseThrow)
                .anyMatch(cause -> cause.exception().equals(DeadlockError.class.getName()) ? text.startsWith(STUCK)
                        : text.contains(cause.exception()) && cause.at().stream().limit(1).allMatch(text::contains));
    }

    private String source(List<String> order) {
        var packageName = type.getPackageName();
        var parts = Map.of("package", packageName.isEmpty() ? "" : "package " + packageName + ";\n",
                "name", name,
                "test", type.getSimpleName() + "." + calls.getLast(),
                "method", calls.getLast(),
                "type", String.valueOf(type.getCanonicalName()),
                "steps", IntStream.range(0, failure.steps().size())
                        .mapToObj(i -> " * %d. %s".formatted(i + 1, comment(failure.steps().get(i))))
                        .collect(Collectors.joining("\n")),
                "calls", calls.stream().map("        test.%s();"::formatted).collect(Collectors.joining("\n")),
                "order", order.stream().map(OrderTest::literal).collect(Collectors.joining(",\n")));
        return PART.matcher(template()).replaceAll(part -> Matcher.quoteReplacement(parts.get(part.group(1))));
    }

    /** What a program prints may end a comment, or look like a tag. */
    private static String comment(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace("*/", "*&#47;").replace("\\", "&#92;")
                .replace("@", "&#64;");
    }

    private static String literal(String text) {
        return "            \"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    private static String template() {
        try (var file = OrderTest.class.getResourceAsStream(TEMPLATE)) {
            return new String(Objects.requireNonNull(file).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
