package dev.detsim.junit.suite;

import dev.detsim.Node;
import dev.detsim.core.process.Region;
import dev.detsim.runner.jvm.launch.JvmArguments;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What a build or a user has set for the tests: the variables of the environment, and with {@code -D}, locale, time zone and user. What
 * nobody has set is the same on each real machine, so that a seed is the same run there.
 *
 * @param properties the system properties that a simulated machine would else have of its own
 * @param variables  the environment
 */
record OuterSettings(Map<String, String> properties, Map<String, String> variables) {
    private static final String OPTION = "-D";
    /** What the simulated machine says of itself, and what differs each time that somebody starts a build. */
    private static final Predicate<String> NOT_OF_THE_TESTS = Pattern.compile("HOME|HOSTNAME|LANG|LOGNAME|PATH|USER"
            + "|_|SHLVL|OLDPWD|MAVEN_CMD_LINE_ARGS|(JAVA_MAIN_CLASS_|(?i:DETSIM_)).*|.*=.*|").asMatchPredicate();
    /** Those with which this JVM was started. */
    static final OuterSettings OF_THIS_JVM =
            of(ManagementFactory.getRuntimeMXBean().getInputArguments(), System.getenv());

    /** Those of a JVM with these options and this environment. */
    static OuterSettings of(List<String> options, Map<String, String> environment) {
        var properties = options.stream().filter(option -> option.startsWith(OPTION + "user."))
                .map(option -> option.substring(OPTION.length()).split("=", 2)).filter(pair -> pair.length == 2)
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1], (_, last) -> last, TreeMap::new));
        var variables = environment.entrySet().stream().filter(one -> !NOT_OF_THE_TESTS.test(one.getKey()))
                .filter(one -> !JvmArguments.VARIABLES.contains(one.getKey())) // A forked JVM does not get them.
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (_, last) -> last, TreeMap::new));
        return new OuterSettings(properties, variables);
    }

    /** Sets them for the next process of a node. */
    void handTo(Node node) {
        // Tests that name no locale often expect that of their authors: it does not follow the seed, as in simulations.
        var usual = new TreeMap<>(Region.USUAL.properties());
        if (!variables.getOrDefault("TZ", "").isEmpty()) {
            usual.remove("user.timezone");
        }
        usual.forEach(node::property);
        properties.forEach(node::property);
        variables.forEach(node::variable);
    }
}
