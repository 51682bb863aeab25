/** Decodes the protocols of Redis and MySQL for failure reports. Not an API. */
@NullMarked
package dev.detsim.servers.events;

import org.jspecify.annotations.NullMarked;
