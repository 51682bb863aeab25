/** A real PostgreSQL server as a node. Start with {@link dev.detsim.postgres.Postgres}. */
@NullMarked
package dev.detsim.postgres;

import org.jspecify.annotations.NullMarked;
