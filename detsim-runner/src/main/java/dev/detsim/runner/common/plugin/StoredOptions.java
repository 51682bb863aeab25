package dev.detsim.runner.common.plugin;

import dev.detsim.agent.option.OptionLookup;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Upgrades the options that users have stored, in {@code junit-platform.properties} or in a JSON report. */
public final class StoredOptions {
    /** The current key for each former one. */
    static final Map<String, String> RENAMED =
            Map.of("detsim.holdUps", "detsim.delays", "detsim.units", "detsim.shards", "detsim.unit", "detsim.shard");

    private StoredOptions() {
    }

    /** Returns the options under their current names and with their current values. A former name counts only if the current one is absent. */
    public static Map<String, String> upgrade(Map<String, String> stored) {
        var current = new TreeMap<String, String>();
        stored.forEach((name, value) -> {
            String key = RENAMED.entrySet().stream().filter(former -> OptionLookup.areSame(name, former.getKey()))
                    .map(Map.Entry::getValue).findFirst().orElse(name);
            if (key.equals(name) || stored.keySet().stream().noneMatch(other -> OptionLookup.areSame(other, key))) {
                current.put(key, Knob.isMeantBy(key) ? value(key, value) : value);
            }
        });
        return current;
    }

    private static String value(String key, String stored) {
        String text = asSaved(stored.replace("\0", ""));
        return OptionLookup.areSame(key, "detsim.delays") && text.strip().equalsIgnoreCase("drawn") ? "random" : text;
    }

    /** JUnit reads its file as Latin-1, but users have stored paths in it as UTF-8. */
    private static String asSaved(String value) {
        String text = new String(value.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).equals(value) ? text
                : value;
    }
}
