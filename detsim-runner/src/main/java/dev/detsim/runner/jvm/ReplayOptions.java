package dev.detsim.runner.jvm;

import dev.detsim.agent.option.OptionLookup;
import dev.detsim.core.process.Settings;
import dev.detsim.core.secret.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The JVM options of a replay script, without their secrets.
 *
 * @param stored  the options that the script saves
 * @param omitted the beginning of each option that the user has to supply, such as {@code -Ddb.password=}
 */
record ReplayOptions(List<String> stored, List<String> omitted) {
    /** The options of the JVM that name classes, packages or modules. */
    private static final Pattern NAMING = Pattern.compile(
            "(?s)(-(ea|da|enableassertions|disableassertions):|--(add-\\w+|patch-module|enable-native-access)=).*");

    /** Divides options that end with the class path. */
    static ReplayOptions of(List<String> options) {
        var stored = new ArrayList<String>();
        var omitted = new ArrayList<String>();
        int classPath = options.lastIndexOf("-cp");
        for (String option : options.subList(0, classPath)) {
            int value = option.indexOf('=') + 1;
            String name = option.startsWith("-D") && value > 0 ? option.substring(2, value - 1) : "";
            String masked = Secrets.mask(option);
            if (hasOnlyNames(option, name)) {
                stored.add(option);
            } else if (name.isEmpty() ? masked.equals(option) : !Secrets.holdsSecret(name, option.substring(value))) {
                stored.add(option);
            } else if (OptionLookup.hasPrefix(name) || name.startsWith("dev.detsim.")) {
                stored.add(masked);
            } else if (name.isEmpty() || (Settings.isInherited(name) && !name.equals("argLine"))) {
                omitted.add(option.substring(0, value > 0 ? value : masked.indexOf(Secrets.MASK)));
            }
        }
        stored.addAll(options.subList(classPath, options.size()));
        return new ReplayOptions(List.copyOf(stored), omitted.stream().distinct().toList());
    }

    /** Of detsim's own options, only the command is free text. */
    private static boolean hasOnlyNames(String option, String property) {
        return NAMING.matcher(option).matches()
                || (OptionLookup.hasPrefix(property) && !OptionLookup.areSame(property, "detsim.command"));
    }
}
