package dev.detsim.tests.workload;

/** How a {@link Store} behaves. Whether that is a bug depends on the guarantee that a workload checks. */
enum Behavior {
    CORRECT,
    /** Some writes take effect, and then throw. */
    LOSES_REPLIES,
    /** Some early writes throw, and take effect a second later. */
    APPLIES_LATE,
    /** Writes throw until 20 s after the faults. */
    RECOVERS_SLOWLY,
    /** Each request takes half a second. */
    SLOW,
    /** Reads are 2 s old. */
    LAGS,
    /** One of three replicas behind a load balancer is 20 s old. */
    ONE_REPLICA_LAGS,
    /** Some writes are acknowledged without effect. */
    DROPS,
    /** Some writes are applied again after the next one. */
    DUPLICATES,
    /** Some writes are inserted before earlier ones. */
    REORDERS,
    /** Some writes lose all but their first entry, or the low bit of their only one. */
    TEARS,
    /** Some writes lose the entries for all but their first key, and throw. */
    TEARS_AND_THROWS,
    /** Some writes throw, and are visible for only a second. */
    ROLLS_BACK,
    /** Some writes take effect, and throw the exception that promises the opposite. */
    DENIES_WRITES,
    /** Reads never get beyond the state after 2 s. */
    GOES_STALE,
    /** After 2 s, all writes throw. */
    STAYS_READ_ONLY,
    /** After 2 s, no request returns. */
    HANGS,
    /** All writes are acknowledged without effect. */
    DOES_NOTHING,
    /** The replica of the second client is empty. */
    ONE_CLIENT_EMPTY,
    /** One of three replicas behind a load balancer is empty. */
    ONE_REPLICA_EMPTY,
    /** Some writes throw an exception that a failed assertion has caused. */
    FAILS_ASSERTION
}
