/** The real side of a native server: its installation, its directory and its tracer. Not an API. */
@NullMarked
package dev.detsim.servers.process;

import org.jspecify.annotations.NullMarked;
