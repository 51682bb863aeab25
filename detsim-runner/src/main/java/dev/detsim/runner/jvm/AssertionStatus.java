package dev.detsim.runner.jvm;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a class loader answers when a class asks whether it is to check its assertions, however that was set: by arguments of the
 * JVM or by calls. It is part of what a run depends on, since an assertion reads fields and takes locks.
 *
 * @param usual    the answer for classes of which nothing else was said
 * @param packages the answers for packages and those in them; null is the unnamed package
 * @param classes  the answers for classes
 */
public record AssertionStatus(boolean usual, Map<@Nullable String, Boolean> packages, Map<String, Boolean> classes) {
    private static final String UNNAMED = "";
    private static final String PACKAGE = "...";

    /** That of a loader now. */
    public static AssertionStatus of(ClassLoader loader) {
        var status = read(loader);
        return status == null ? ofTheJvm() : status;
    }

    /** A loader that was never told anything asks the JVM, whose answers are copied when a loader is told something. */
    private static AssertionStatus ofTheJvm() {
        var loader = new ClassLoader(null) {
        };
        loader.setPackageAssertionStatus(AssertionStatus.class.getName(), false);
        var status = read(loader);
        status.packages.remove(AssertionStatus.class.getName());
        if (status.packages.containsKey(UNNAMED)) {
            status.packages.put(null, status.packages.remove(UNNAMED));
        }
        return status;
    }

    private static @Nullable AssertionStatus read(ClassLoader loader) {
        var packages = map(loader, "packageAssertionStatus");
        return packages == null ? null
                : new AssertionStatus(
                        (boolean) Loaders.field(ClassLoader.class, "defaultAssertionStatus", boolean.class, loader),
                        packages, map(loader, "classAssertionStatus"));
    }

    @SuppressWarnings("unchecked")
    private static @Nullable Map<@Nullable String, Boolean> map(ClassLoader loader, String name) {
        var found = (Map<String, Boolean>) Loaders.field(ClassLoader.class, name, Map.class, loader);
        if (found == null) {
            return null;
        }
        var sorted = new TreeMap<@Nullable String, Boolean>(Comparator.nullsFirst(Comparator.naturalOrder()));
        sorted.putAll(found);
        return sorted;
    }

    /** Has another loader answer the same. */
    void tell(ClassLoader loader) {
        loader.clearAssertionStatus();
        loader.setDefaultAssertionStatus(usual);
        packages.forEach(loader::setPackageAssertionStatus);
        classes.forEach(loader::setClassAssertionStatus);
    }

    /** In a word: {@code on} or {@code off}, and what is set otherwise, with a minus before what is off. */
    @Override
    public String toString() {
        var special = Stream.concat(
                packages.entrySet().stream()
                        .map(one -> spoken(one.getValue(), (one.getKey() == null ? "" : one.getKey()) + PACKAGE)),
                classes.entrySet().stream().map(one -> spoken(one.getValue(), one.getKey())));
        return Stream.concat(Stream.of(usual ? "on" : "off"), special).collect(Collectors.joining(","));
    }

    /** What {@link #toString} says. */
    static AssertionStatus parse(String text) {
        var words = List.of(text.split(","));
        var packages = new TreeMap<@Nullable String, Boolean>(Comparator.nullsFirst(Comparator.naturalOrder()));
        var classes = new TreeMap<String, Boolean>();
        for (var word : words.subList(1, words.size())) {
            var name = word.replaceFirst("^-", "");
            if (name.endsWith(PACKAGE)) {
                packages.put(name.equals(PACKAGE) ? null : name.substring(0, name.length() - PACKAGE.length()),
                        name.equals(word));
            } else {
                classes.put(name, name.equals(word));
            }
        }
        return new AssertionStatus(words.getFirst().equals("on"), packages, classes);
    }

    private static String spoken(boolean on, String name) {
        return (on ? "" : "-") + name;
    }
}
