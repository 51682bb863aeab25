/** Parses the SQL of PostgreSQL, MySQL and MariaDB, as far as reports and the comparison of side effects need it. It is internal. */
@NullMarked
package dev.detsim.core.sql;

import org.jspecify.annotations.NullMarked;
