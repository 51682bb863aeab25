package members;

/** What a member knows of another one. */
enum Health {
    UP, SUSPECT, DOWN
}
