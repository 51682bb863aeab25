package dev.detsim.tests.wal;

/** Errors that a write-ahead log may have. */
enum Flaw {
    NONE,
    /** An entry counts as kept when it was written. */
    FILE_NOT_FORCED,
    /** New names are relied on before their directory was forced. */
    DIRECTORY_NOT_FORCED,
    /** Whatever has a length is an entry. */
    TAIL_NOT_CHECKED,
    /** New entries go to the end of the file, whatever lies before it. */
    LENGTH_TRUSTED,
    /** A new snapshot replaces the old one before its bytes are on the disk. */
    SNAPSHOT_NOT_FORCED
}
