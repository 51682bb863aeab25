/** The real processes and files of PostgreSQL. This code is internal, and runs outside the simulation. */
@NullMarked
package dev.detsim.postgres.server;

import org.jspecify.annotations.NullMarked;
