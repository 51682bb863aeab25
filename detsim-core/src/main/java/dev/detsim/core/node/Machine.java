package dev.detsim.core.node;

import dev.detsim.core.driver.Host;
import dev.detsim.core.process.Settings;
import dev.detsim.core.time.NodeClock;

/**
 * The state of a node that outlives its processes.
 *
 * @param host     its number, name and address
 * @param settings the system properties and environment of its next process
 * @param clock    its wall clock
 */
record Machine(Host host, Settings settings, NodeClock clock) {
}
