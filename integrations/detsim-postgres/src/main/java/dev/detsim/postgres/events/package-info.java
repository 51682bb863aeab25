/** Turns the bytes of PostgreSQL's protocol into events for reports. This code is internal, and runs outside the simulation. */
@NullMarked
package dev.detsim.postgres.events;

import org.jspecify.annotations.NullMarked;
