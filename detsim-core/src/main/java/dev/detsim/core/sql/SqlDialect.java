package dev.detsim.core.sql;

/** The lexical rules of a server. */
public enum SqlDialect {
    POSTGRESQL,
    /** MySQL and MariaDB. */
    MYSQL,
    /** The same in the mode {@code NO_BACKSLASH_ESCAPES}. */
    MYSQL_WITHOUT_ESCAPES
}
