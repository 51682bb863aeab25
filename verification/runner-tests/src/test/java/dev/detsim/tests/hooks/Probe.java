package dev.detsim.tests.hooks;

/**
 * A rewrite rule or a hook method whose execution is recorded.
 *
 * @param name   how reports and the list of exemptions name it
 * @param owner  the internal name of the hook class
 * @param method the name and descriptor of the hook method, or of the marker method that stands for the rule
 */
record Probe(String name, String owner, String method) {
}
