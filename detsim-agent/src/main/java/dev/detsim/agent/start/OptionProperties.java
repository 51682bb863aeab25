package dev.detsim.agent.start;

import dev.detsim.agent.option.OptionLookup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * The options among the current system properties. The agent asks for them for each class, and Surefire sets them after the agent has started.
 * To keep that cheap, the names of all properties are searched again only when their number has changed.
 */
final class OptionProperties {
    /** The names with detsim's prefix, as of the last time that the number of properties changed. */
    private record Names(int size, List<String> own) {
    }

    private static volatile Names names = new Names(-1, List.of());

    private OptionProperties() {
    }

    /** Returns the value of an option, or null. */
    static @Nullable String find(String key) {
        Properties system = System.getProperties();
        Map<String, String> candidates = new HashMap<>();
        for (String name : OptionLookup.spellings(ownNames(system), key)) {
            candidates.put(name, system.getProperty(name, ""));
        }
        candidates.put(key, system.getProperty(key, ""));
        return OptionLookup.find(candidates, key);
    }

    private static List<String> ownNames(Properties system) {
        Names known = names;
        int size = system.size();
        if (known.size != size) {
            known = new Names(size, new ArrayList<>());
            for (Object each : system.keySet()) {
                if (each instanceof String name && OptionLookup.hasPrefix(name)) {
                    known.own.add(name);
                }
            }
            names = known;
        }
        return known.own;
    }
}
