package dev.detsim.tests.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.detsim.tests.statics.made.Late;
import dev.detsim.tests.statics.made.MakingLoader;
import dev.detsim.tests.statics.made.User;
import java.lang.invoke.LambdaMetafactory;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Orders and names that follow hashes and counters are the same whenever a seed is run. */
class OrderTest {
    private static final int SEEDS = 8;

    /** Orders and names that the seed decides. */
    private static Map<String, Callable<?>> ofTheSeed() {
        Map<String, Callable<?>> all = new LinkedHashMap<>();
        all.put("Object.toString", () -> new Object().toString() + new int[0]);
        all.put("System.identityHashCode", () -> System.identityHashCode(new StringBuilder("a")));
        all.put("HashMap of identity-hashed keys", () -> order(new HashMap<>(), Named::new));
        all.put("ConcurrentHashMap of identity-hashed keys", () -> order(new ConcurrentHashMap<>(), Named::new));
        all.put("IdentityHashMap", () -> order(new IdentityHashMap<>(), Named::new));
        all.put("WeakHashMap", () -> order(new WeakHashMap<>(), Named::new));
        all.put("Collectors.toSet", () -> names(objects(Named::new).stream().collect(Collectors.toSet())));
        all.put("HashSet of arrays", () -> objects(i -> new int[] {i}).stream().collect(Collectors.toSet()).stream()
                .map(a -> ((int[]) a)[0]).toList());
        all.put("Set.of", () -> Set.of("a", "b", "c", "d", "e", "f", "g").toString());
        all.put("Map.of", () -> Map.of("a", 1, "b", 2, "c", 3, "d", 4, "e", 5).toString());
        all.put("Set.copyOf", () -> Set.copyOf(IntStream.range(0, 50).mapToObj(i -> "n" + i).toList()).toString());
        all.put("HashSet of enums", () -> new HashSet<>(List.of(TimeUnit.values())).toString());
        all.put("HashSet of enums of the test", () -> new HashSet<>(List.of(Colour.values())).toString());
        all.put("HashSet of file options", () -> new HashSet<>(List.of(StandardOpenOption.values())).toString());
        all.put("HashSet of classes", OrderTest::classes);
        all.put("groupingBy an enum",
                () -> Stream.of(Colour.values()).collect(Collectors.groupingBy(colour -> colour)).toString());
        all.put("constant that joins a Set.of", () -> Constants.JOINED);
        all.put("constant that concatenates a Map.of", () -> Constants.CONCATENATED);
        all.put("constant with a nested Set.of", () -> Constants.NESTED);
        all.put("constant made by a method", () -> Constants.OF_METHOD);
        all.put("constant with a HashSet of enums", () -> Constants.OF_ENUMS);
        all.put("field of an enum constant", () -> Format.CSV.header);
        all.put("hash of a thread", () -> new Thread(() -> {}).hashCode());
        all.put("hash of a lambda", () -> ((Supplier<Object>) () -> all).hashCode());
        all.put("hash of an exception", () -> new IllegalStateException().hashCode());
        return all;
    }

    /** Orders and names that are the same for each seed. */
    private static Map<String, Callable<?>> ofTheProgram() {
        Map<String, Callable<?>> all = new LinkedHashMap<>();
        all.put("hashes of enums and classes", () -> List.of(TimeUnit.DAYS, Colour.RED, Named.class).hashCode());
        all.put("HashMap of strings", () -> order(new HashMap<>(), i -> "key" + i));
        all.put("LinkedHashSet of enums", () -> new LinkedHashSet<>(List.of(Colour.values())).toString());
        all.put("IdentityHashMap of strings", () -> order(new IdentityHashMap<>(), i -> "key" + i));
        all.put("name of a lambda", () -> ((Runnable) () -> {}).getClass().getName());
        all.put("name of a method reference that each run links", OrderTest::linkedReference);
        all.put("name of a hidden class", OrderTest::hiddenName);
        all.put("hash of a hidden class", () -> hidden(false).hashCode());
        all.put("hash of a hidden class that is initialised", () -> hidden(true).hashCode());
        all.put("hash of a class that a lookup has defined", OrderTest::defined);
        all.put("hash of a class that another thread has linked first", OrderTest::linkedEarly);
        all.put("hash of a proxy's class", () -> Proxy
                .newProxyInstance(new MakingLoader(), new Class<?>[] {Runnable.class}, (_, _, _) -> null).getClass()
                .hashCode());
        all.put("declared methods", () -> List.of(Colour.class.getDeclaredMethods()).toString());
        all.put("names of threads", OrderTest::threadNames);
        all.put("ids of threads", () -> Thread.ofPlatform().unstarted(() -> {}).threadId());
        return all;
    }

    @TestFactory
    List<DynamicTest> ordersFollowTheSeed() {
        return ofTheSeed().entrySet().stream().map(e -> dynamicTest(e.getKey(), () -> {
            List<String> first = values(e.getValue());
            assertThat(Set.copyOf(first)).hasSizeGreaterThan(SEEDS / 2);
            assertThat(values(e.getValue())).isEqualTo(first);
        })).toList();
    }

    @TestFactory
    List<DynamicTest> namesFollowTheProgram() {
        return ofTheProgram().entrySet().stream().map(e -> dynamicTest(e.getKey(), () -> {
            String value = World.value(0, e.getValue());
            assertThat(values(e.getValue())).containsOnly(value);
        })).toList();
    }

    private static String linkedReference() throws Exception {
        var lookup = MethodHandles.lookup();
        var type = MethodType.methodType(void.class);
        var site = LambdaMetafactory.metafactory(lookup, "run", MethodType.methodType(Runnable.class), type,
                lookup.findStatic(Thread.class, "onSpinWait", type), type);
        return MethodHandleProxies.asInterfaceInstance(Callable.class, site.getTarget()).call().getClass().getName();
    }

    private static List<String> values(Callable<?> source) {
        return IntStream.range(0, SEEDS).mapToObj(seed -> World.value(seed, source)).toList();
    }

    private static List<Object> objects(IntFunction<Object> make) {
        return new ArrayList<>(IntStream.range(0, 30).mapToObj(make).toList());
    }

    private static List<String> order(Map<Object, Integer> map, IntFunction<Object> make) {
        objects(make).forEach(o -> map.put(o, 0));
        return names(map.keySet());
    }

    private static List<String> names(Collection<?> objects) {
        return objects.stream().map(o -> o instanceof Named n ? n.name : String.valueOf(o)).toList();
    }

    private static String classes() {
        return new HashSet<>(List.of(OrderTest.class, World.class, Named.class, Colour.class, RandomnessTest.class))
                .toString();
    }

    private static String hiddenName() throws IllegalAccessException {
        String name = hidden(false).getName();
        return name.substring(0, name.lastIndexOf('/'));
    }

    private static Class<?> hidden(boolean initialize) throws IllegalAccessException {
        return MethodHandles.lookup().defineHiddenClass(MakingLoader.classFile(Named.class), initialize).lookupClass();
    }

    /** By a new loader each time, which can take the name again. */
    private static int defined() throws ReflectiveOperationException {
        Class<?> neighbour = new MakingLoader().loadClass(User.class.getName());
        return MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup())
                .defineClass(MakingLoader.classFile(Late.class)).hashCode();
    }

    /** The VM, which draws a hash when it links a class, may have done so before the thread that defines the class goes on. */
    private static int linkedEarly() throws ReflectiveOperationException {
        Class<?> defined = new MakingLoader().loadClass(User.class.getName());
        Class.forName("java.lang.DetsimHashes").getMethod("renew", Object.class, int.class)
                .invoke(null, defined, ThreadLocalRandom.current().nextInt(1, 1000));
        return defined.hashCode();
    }

    private static List<String> threadNames() {
        List<String> names = new ArrayList<>();
        names.add(new Thread(() -> {}).getName());
        names.add(java.util.concurrent.Executors.defaultThreadFactory().newThread(() -> {}).getName());
        try (var pool = new java.util.concurrent.ForkJoinPool(1)) {
            names.add(pool.submit(() -> Thread.currentThread().getName()).join());
        }
        names.add(new Thread(() -> {}).getName());
        return names;
    }

    /** Hashed by identity. */
    private static final class Named {
        private final String name;

        Named(int number) {
            name = "n" + number;
        }
    }

    /** Each value could be computed once for all worlds, if it did not depend on an order. */
    private static final class Constants {
        static final String JOINED = String.join(",", Set.of("a", "b", "c", "d", "e", "f", "g"));
        static final String CONCATENATED =
                "known: " + Map.of("a", 1, "b", 2, "c", 3, "d", 4, "e", 5, "f", 6, "g", 7, "h", 8, "i", 9, "j", 10);
        static final String NESTED = String.valueOf(List.of(Optional.of(Set.of(1, 3, 5, 7, 9, 11, 13, 15, 17, 19))));
        static final String OF_METHOD = Texts.names();
        static final String OF_ENUMS = new HashSet<>(List.of(Colour.values())).toString();
    }

    private static final class Texts {
        static String names() {
            return new StringBuilder().append(Set.of("a", "b", "c", "d", "e", "f", "g")).toString();
        }
    }

    private enum Format {
        CSV(String.join(",", Set.of("a", "b", "c", "d", "e", "f", "g")));

        final String header;

        Format(String header) {
            this.header = header;
        }
    }

    private enum Colour {
        RED, GREEN, BLUE, WHITE, BLACK
    }
}
