package dev.detsim.core.process;

import static java.util.Objects.requireNonNull;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.command.Answers;
import dev.detsim.core.secret.Secrets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The system properties and the environment of the processes of a node. Those that depend on the machine or on how the
 * JVM was started are the same everywhere. Those of the JDK, its class path and its directories are real, since files
 * are read from there. All other properties are those of the JVM around.
 */
public final class Settings {
    private static final String TMP = "/tmp";
    private static final Map<String, String> FIXED = Map.ofEntries(Map.entry("user.name", "user"),
            Map.entry("user.home", "/home/user"), Map.entry("os.version", "6.1.0"),
            Map.entry("java.vm.info", "mixed mode, sharing"), Map.entry("java.vm.compressedOopsMode", "Zero based"),
            Map.entry("sun.java.command", "detsim"), Map.entry("native.encoding", "UTF-8"),
            Map.entry("stdin.encoding", "UTF-8"), Map.entry("stdout.encoding", "UTF-8"),
            Map.entry("stderr.encoding", "UTF-8"), Map.entry("sun.jnu.encoding", "UTF-8"),
            Map.entry("java.library.path", "/usr/java/packages/lib:/usr/lib64:/lib64:/lib:/usr/lib"),
            Map.entry("line.separator", "\n"), Map.entry("file.separator", "/"), Map.entry("java.io.tmpdir", TMP),
            Map.entry("sun.management.compiler", "HotSpot 64-Bit Tiered Compilers"));
    /** Properties that depend on the launcher, or on the tool that started the JVM. */
    private static final List<String> LEFT_OUT = List.of("surefire.", "sun.java.launcher", "jdk.launcher.",
            "user.script", "user.variant", "user.language.", "user.country.", "user.script.", "user.variant.",
            "user.extensions", "localRepository", "basedir", "dev.detsim.summary", "dev.detsim.hunt.",
            "org.gradle.", "idea.", "maven.repo.local",
            "maven.surefire.", "failsafe.", "dev.detsim.launch.", "it.failIfNoSpecifiedTests",
            "maven.test.failure.ignore", "dev.detsim.seesRaces", "dev.detsim.build", "dev.detsim.gradle.",
            "dev.detsim.isolated", "session.topDirectory", "session.rootDirectory", "intellij.debug.agent",
            "debugger.agent.", "debugger.async.", "kotlinx.coroutines.debug.enable.", "jboss.modules.system.pkgs",
            "sun.stdout.encoding", "sun.stderr.encoding");
    /** What selects tests in Maven. A reproduce command sets it, and a program that lists its properties would run differently. */
    private static final Set<String> SELECTORS = Set.of("test", "it.test");
    /** What the JDK reads once and keeps for all processes of a JVM. */
    private static final Set<String> OF_THE_JVM = Set.of("java.locale.providers",
            "java.nio.channels.spi.AsynchronousChannelProvider", "java.nio.channels.spi.SelectorProvider",
            "java.nio.file.spi.DefaultFileSystemProvider", "java.util.Arrays.useLegacyMergeSort",
            "jdk.charset.GB18030", "jdk.nio.maxCachedBufferSize");
    private final Region region;
    private final Answers commands;
    /** The properties of the node's latest process, if it has used them. All copies share the list. */
    private final List<Properties> latest;
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final Map<String, String> environment = new TreeMap<>();

    /** The settings of a new node of this name, in a world whose machines are in this region. */
    public Settings(String host, Region region) {
        this.region = region;
        commands = new Answers();
        latest = new ArrayList<>();
        environment.put("HOME", "/home/user");
        environment.put("HOSTNAME", host);
        environment.put("LOGNAME", "user");
        environment.put("PATH", "/usr/local/bin:/usr/bin:/bin");
        environment.put("USER", "user");
    }

    private Settings(Settings other) {
        region = other.region;
        commands = other.commands;
        latest = other.latest;
        properties.putAll(other.properties);
        environment.putAll(other.environment);
    }

    /** As they are now: what is set later is for the next process. */
    Settings copy() {
        return new Settings(this);
    }

    /** Where its processes are by these settings: for the time zone, the property comes before the variable, as in a JVM. */
    public Region region() {
        String variable = environment.getOrDefault("TZ", "").replaceFirst("^:", "");
        return new Region(properties.getOrDefault("user.language", region.language()),
                properties.getOrDefault("user.country", region.country()),
                properties.getOrDefault("user.timezone", variable.isEmpty() ? region.zone() : variable));
    }

    /** Returns the node's answers to helper programs. Running processes share them. */
    public Answers commands() {
        return commands;
    }

    /** Sets a system property. */
    public void property(String key, String value) {
        String text = given("system property", checked("system property", key), value);
        if (OF_THE_JVM.contains(key) && !text.equals(around().get(key))) {
            throw new IllegalArgumentException(
                    "system property [" + key + "] is [" + text + "]: it cannot be set per node, because the JDK"
                            + " reads it only once. Start the JVM with -D" + key + "=" + text);
        }
        properties.put(key, text);
        learn(key, text);
    }

    /** Sets an environment variable. */
    public void variable(String name, String value) {
        if (name != null && name.indexOf('=') >= 0) {
            throw new IllegalArgumentException("environment variable [" + name + "]: expected a name without =");
        }
        environment.put(checked("environment variable", name), given("environment variable", name, value));
        learn(name, value);
    }

    private static void learn(String name, String value) {
        DetsimMode.enterReal();
        try {
            Secrets.learnAll(Map.of(name, value));
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Tells {@link Secrets} about the properties that the node's latest process has set. Call it in real mode or after the run. */
    public void learnSecrets() {
        List.copyOf(latest).forEach(Secrets::learnAll);
    }

    private static String checked(String what, @Nullable String name) {
        if (name == null || name.isEmpty()) {
            throw new IllegalArgumentException(what + " [" + (name == null ? "null" : "") + "]: expected a name");
        }
        return name;
    }

    private static String given(String what, String name, @Nullable String value) {
        return requireNonNull(value,
                () -> what + " [" + name + "] is [null]: expected a string. To leave it unset, omit the call");
    }

    Map<String, String> environment() {
        Map<String, String> all = new TreeMap<>(environment);
        all.putIfAbsent("LANG", region().lang());
        return Collections.unmodifiableMap(all);
    }

    /** Returns {@code java.io.tmpdir} as a process starts with it. The JDK ignores later changes. */
    String temporaryDirectory() {
        return properties.getOrDefault("java.io.tmpdir", TMP);
    }

    Properties properties() {
        Properties made = new Properties();
        Map<String, String> around = around();
        around.keySet().removeIf(Settings::isLeftOut);
        made.putAll(around);
        made.computeIfPresent("user.dir", (_, directory) -> DetsimWindowsNames.onNode((String) directory));
        made.putAll(FIXED);
        made.putAll(region().properties());
        made.putAll(properties);
        latest.clear();
        latest.add(made);
        return made;
    }

    /** Returns whether a simulated process gets this system property from the JVM that runs it. */
    public static boolean isInherited(String key) {
        return !isLeftOut(key) && !FIXED.containsKey(key) && !Region.USUAL.properties().containsKey(key);
    }

    private static boolean isLeftOut(String key) {
        for (String prefix : LEFT_OUT) {
            if (key.startsWith(prefix)) {
                return true;
            }
        }
        return SELECTORS.contains(key) || OptionLookup.hasPrefix(key);
    }

    /** The properties of the JVM. */
    private static Map<String, String> around() {
        DetsimMode.enterReal();
        try {
            Map<String, String> all = new TreeMap<>();
            Properties real = System.getProperties();
            new ArrayList<>(real.stringPropertyNames()).forEach(key -> all.put(key, real.getProperty(key)));
            return all;
        } finally {
            DetsimMode.exitReal();
        }
    }
}
