package dev.detsim.core.schedule;

import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.Visit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The delays that a plan lists by site. */
public final class ListedDelays {
    private final Map<String, Map<Integer, List<HoldUp>>> listed = new TreeMap<>();

    ListedDelays(List<HoldUp> delays) {
        for (HoldUp delay : delays) {
            delay.visit().ifPresent(visit -> listed.computeIfAbsent(delay.who(), _ -> new TreeMap<>())
                    .computeIfAbsent(visit.site(), _ -> new ArrayList<>()).add(delay));
        }
    }

    boolean isEmpty() {
        return listed.isEmpty();
    }

    /** Marks the sites of a node's delays in its new table, and returns the table. */
    SiteTable mark(String node, SiteTable table) {
        listed.getOrDefault(node, Map.of()).keySet().forEach(site -> table.setListed(table.slot(site, 0)));
        return table;
    }

    /** Returns the delays that the plan lists for the current visit of a thread on this node. */
    public List<HoldUp> at(String node, SiteVisits visits) {
        if (!visits.isListed()) {
            return List.of();
        }
        Visit now = visits.current();
        return listed.getOrDefault(node, Map.of()).getOrDefault(now.site(), List.of()).stream()
                .filter(delay -> delay.visit().orElseThrow().includes(now.number())).toList();
    }
}
