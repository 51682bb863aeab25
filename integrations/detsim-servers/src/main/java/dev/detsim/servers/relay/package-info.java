/** The simulated side of a native server: its clock and its sockets. Not an API. */
@NullMarked
package dev.detsim.servers.relay;

import org.jspecify.annotations.NullMarked;
