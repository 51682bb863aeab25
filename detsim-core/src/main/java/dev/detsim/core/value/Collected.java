package dev.detsim.core.value;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The first elements of a collection of the JDK, as text. */
final class Collected {
    private static final int MOST = 8;
    private static final String REST = " in all";
    /** Those whose iterators take no lock and call nothing of their elements. */
    private static final Set<String> ORDERED = Set.of("java.util.ArrayList", "java.util.LinkedList",
            "java.util.ArrayDeque", "java.util.PriorityQueue", "java.util.HashSet", "java.util.LinkedHashSet",
            "java.util.TreeSet", "java.util.HashMap", "java.util.LinkedHashMap", "java.util.TreeMap",
            "java.util.ImmutableCollections$List12", "java.util.ImmutableCollections$ListN",
            "java.util.concurrent.ConcurrentHashMap", "java.util.concurrent.CopyOnWriteArrayList",
            "java.util.concurrent.ConcurrentLinkedQueue", "java.util.concurrent.ConcurrentLinkedDeque",
            "java.util.concurrent.ConcurrentSkipListMap", "java.util.concurrent.ConcurrentSkipListSet");
    /** The order of these is another one in each JVM. */
    private static final Set<String> UNORDERED = Set.of("java.util.ImmutableCollections$Set12",
            "java.util.ImmutableCollections$SetN", "java.util.ImmutableCollections$Map1",
            "java.util.ImmutableCollections$MapN");

    private Collected() {
    }

    /**
     * Empty if it is none, if it could not be looked at, or if a thread is in the middle of changing it. The function gets each element with its
     * key, if it has one.
     */
    static Optional<String> text(Object value, BiFunction<@Nullable Object, @Nullable Object, String> element) {
        String type = value.getClass().getName();
        boolean isUnordered = UNORDERED.contains(type);
        if (!isUnordered && !ORDERED.contains(type)) {
            return Optional.empty();
        }
        try {
            return value instanceof Map<?, ?> map
                    ? text(map.entrySet(), "{", "}", isUnordered,
                            entry -> element.apply(entry.getKey(), null) + "="
                                    + element.apply(entry.getValue(), entry.getKey()))
                    : text((Collection<?>) value, "[", "]", isUnordered, each -> element.apply(each, null));
        } catch (RuntimeException halfChanged) {
            return Optional.empty();
        }
    }

    private static <T> Optional<String> text(Collection<T> all, String begin, String end, boolean isUnordered,
            Function<T, String> element) {
        if (isUnordered && all.size() > MOST) {
            return Optional.empty();
        }
        Stream<String> texts = all.stream().limit(MOST).map(element);
        return Optional.of(joined((isUnordered ? texts.sorted() : texts).toList(), all.size(), begin, end));
    }

    /** The same of an array. */
    static String ofArray(Object array, Function<@Nullable Object, String> element) {
        int length = Array.getLength(array);
        return joined(IntStream.range(0, Math.min(length, MOST)).mapToObj(i -> element.apply(Array.get(array, i)))
                .toList(), length, "[", "]");
    }

    /** Whether a text of a collection has all of its elements. */
    static boolean isAll(String text) {
        return (text.startsWith("[") || text.startsWith("{")) && !text.endsWith(REST + "]")
                && !text.endsWith(REST + "}");
    }

    private static String joined(List<String> first, int size, String begin, String end) {
        String more = size > first.size() ? ", … %,d".formatted(size) + REST : "";
        return first.stream().collect(Collectors.joining(", ", begin, more + end));
    }
}
