package dev.detsim.runner.jvm;

import dev.detsim.core.process.Settings;
import dev.detsim.core.secret.Secrets;
import java.util.ArrayList;
import java.util.List;

/**
 * The JVM options of a replay script, without their secrets.
 *
 * @param stored  the options that the script saves
 * @param omitted the beginning of each option that the user has to supply, such as {@code -Ddb.password=}
 */
record ReplayOptions(List<String> stored, List<String> omitted) {
    /** Divides options that end with the class path. */
    static ReplayOptions of(List<String> options) {
        var stored = new ArrayList<String>();
        var omitted = new ArrayList<String>();
        int classPath = options.lastIndexOf("-cp");
        for (String option : options.subList(0, classPath)) {
            int value = option.indexOf('=') + 1;
            String name = option.startsWith("-D") && value > 0 ? option.substring(2, value - 1) : "";
            String masked = Secrets.mask(option);
            if (name.isEmpty() ? masked.equals(option) : !Secrets.holdsSecret(name, option.substring(value))) {
                stored.add(option);
            } else if (name.startsWith("detsim.") || name.startsWith("dev.detsim.")) {
                stored.add(masked);
            } else if (name.isEmpty() || (Settings.isInherited(name) && !name.equals("argLine"))) {
                omitted.add(option.substring(0, value > 0 ? value : masked.indexOf(Secrets.MASK)));
            }
        }
        stored.addAll(options.subList(classPath, options.size()));
        return new ReplayOptions(List.copyOf(stored), omitted.stream().distinct().toList());
    }
}
