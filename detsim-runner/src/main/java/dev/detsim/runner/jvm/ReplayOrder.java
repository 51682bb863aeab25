package dev.detsim.runner.jvm;

import dev.detsim.core.run.EarlyClasses;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.launch.NativeEncoding;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
 * @param properties the system properties, each as {@code name=value}, that the native encoding of a command line cannot express
 */
public record ReplayOrder(boolean isOrdinary, Map<String, List<String>> tests, AssertionStatus assertions,
        AssertionStatus platform,
        String classPath, List<String> early, List<String> properties) {
    private static final String SIMULATION = "simulation";
    private static final String ORDINARY = "test";
    private static final String CLASS_PATH = "java.class.path";
    /** The words are in ASCII, which every locale has. Other characters are written as {@code %u00fc}. */
    private static final Pattern TO_ESCAPE = Pattern.compile("\\P{ASCII}|%(?=u)");
    private static final Pattern ESCAPED = Pattern.compile("%u(\\p{XDigit}{4})");

    private static volatile boolean isReplayJvm;

    /** Returns whether a replay script has started this JVM. */
    public static boolean isReplayJvm() {
        return isReplayJvm;
    }

    static ReplayOrder of(ThisJvm here, Subject test, List<String> options) {
        var properties = options.stream().filter(option -> option.startsWith("-D") && !NativeEncoding.canEncode(option))
                .map(option -> option.substring(2)).toList();
        return new ReplayOrder(test.isOrdinary(), test.replayed(), AssertionStatus.of(here.test()),
                AssertionStatus.of(ClassLoader.getPlatformClassLoader()),
                here.properties().getProperty(CLASS_PATH, ""), EarlyClasses.names(), properties);
    }

    /** The end of the command. */
    List<String> arguments(Class<?> main) {
        var given = Stream.of(main.getName(), "asserts=" + assertions, "platform=" + platform, "path=" + classPath);
        var named = tests.entrySet().stream().flatMap(one -> one.getValue().isEmpty() ? Stream.of(one.getKey())
                : one.getValue().stream().map(method -> one.getKey() + "#" + method));
        return Stream
                .of(given, early.stream().map("early="::concat), properties.stream().map("property="::concat),
                        named.map(kind()::concat))
                .flatMap(words -> words).map(ReplayOrder::escape).toList();
    }

    private static String escape(String word) {
        return TO_ESCAPE.matcher(word).replaceAll(found -> found.group().chars().mapToObj("%%u%04x"::formatted)
                .collect(Collectors.joining()));
    }

    private static String unescape(String word) {
        return ESCAPED.matcher(word).replaceAll(
                found -> Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(found.group(1)))));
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
                AssertionStatus.parse(value("platform", words)), value("path", words), values("early", words).toList(),
                values("property", words).toList());
    }

    private static String value(String name, String... words) {
        return values(name, words).findFirst().orElseThrow();
    }

    private static Stream<String> values(String name, String... words) {
        return Stream.of(words).filter(word -> word.startsWith(name + "="))
                .map(word -> unescape(word.substring(name.length() + 1)));
    }

    /** Makes this JVM like the one that wrote it, as far as options could not. */
    public void prepare() {
        isReplayJvm = true;
        System.setProperty(CLASS_PATH, classPath);
        properties.stream().map(property -> property.split("=", 2))
                .forEach(parts -> System.setProperty(parts[0], parts.length == 1 ? "" : parts[1]));
        assertions.tell(ClassLoader.getSystemClassLoader());
        platform.tell(ClassLoader.getPlatformClassLoader());
        EarlyClasses.load(early);
    }
}
