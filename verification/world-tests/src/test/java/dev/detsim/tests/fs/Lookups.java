package dev.detsim.tests.fs;

/** A class that is first needed while the agent rewrites another one. JUnit would load it earlier if it were nested in its test. */
final class Lookups {
    static int count;

    private Lookups() {
    }
}
