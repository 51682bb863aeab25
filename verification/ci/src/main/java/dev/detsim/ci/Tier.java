package dev.detsim.ci;

/** The command that runs a test. The constants are ordered by precedence: a long method of a slow class is long. */
enum Tier {
    /** {@code mvn verify}. */
    FAST,
    /** {@code mvn -Pslow}, of which each CI run executes a part. */
    SLOW,
    /** {@code mvn -Pproof}, which CI does not run. */
    LONG;

    Tier max(Tier other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
