package dev.detsim.runner.jvm;

import dev.detsim.core.run.EarlyClasses;
import dev.detsim.runner.sweep.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What the JVM of a replay is told that options cannot say; travels as words that people can read.
 *
 * @param isOrdinary whether the tests are those of another engine
 * @param tests      names of methods by their class, as {@link Subject#replayed} has them
 * @param assertions of the tests' class loader
 * @param platform   of the loader of the platform
 * @param classPath  what the program sees as its class path, which need not be where classes come from
 * @param early      classes to be loaded before the agent comes
 */
public record ReplayOrder(boolean isOrdinary, Map<String, List<String>> tests, AssertionStatus assertions,
        AssertionStatus platform,
        String classPath, List<String> early) {
    private static final String SIMULATION = "simulation";
    private static final String ORDINARY = "test";
    private static final String CLASS_PATH = "java.class.path";

    private static volatile boolean isReplayJvm;

    /** Returns whether a replay script has started this JVM. */
    public static boolean isReplayJvm() {
        return isReplayJvm;
    }

    static ReplayOrder of(ThisJvm here, Subject test) {
        return new ReplayOrder(test.isOrdinary(), test.replayed(), AssertionStatus.of(here.test()),
                AssertionStatus.of(ClassLoader.getPlatformClassLoader()),
                here.properties().getProperty(CLASS_PATH, ""), EarlyClasses.names());
    }

    /** The end of the command. */
    List<String> arguments(Class<?> main) {
        var given = Stream.of(main.getName(), "asserts=" + assertions, "platform=" + platform, "path=" + classPath);
        var named = tests.entrySet().stream().flatMap(one -> one.getValue().isEmpty() ? Stream.of(one.getKey())
                : one.getValue().stream().map(method -> one.getKey() + "#" + method));
        return Stream.of(given, early.stream().map("early="::concat), named.map(kind()::concat))
                .flatMap(words -> words).toList();
    }

    private String kind() {
        return (isOrdinary ? ORDINARY : SIMULATION) + "=";
    }

    /** What {@link #arguments} has written, without the main class. */
    public static ReplayOrder parse(String... words) {
        var tests = new LinkedHashMap<String, List<String>>();
        Stream.of(SIMULATION, ORDINARY).flatMap(kind -> values(kind, words)).map(test -> test.split("#", 2))
                .forEach(test -> tests
                        .computeIfAbsent(test[0], _ -> new ArrayList<>())
                        .addAll(List.of(test).subList(1, test.length)));
        return new ReplayOrder(values(ORDINARY, words).findAny().isPresent(), tests,
                AssertionStatus.parse(value("asserts", words)),
                AssertionStatus.parse(value("platform", words)), value("path", words), values("early", words).toList());
    }

    private static String value(String name, String... words) {
        return values(name, words).findFirst().orElseThrow();
    }

    private static Stream<String> values(String name, String... words) {
        return Stream.of(words).filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1));
    }

    /** Makes this JVM like the one that wrote it, as far as options could not. */
    public void prepare() {
        isReplayJvm = true;
        System.setProperty(CLASS_PATH, classPath);
        assertions.tell(ClassLoader.getSystemClassLoader());
        platform.tell(ClassLoader.getPlatformClassLoader());
        EarlyClasses.load(early);
    }
}
