/** Redis, Valkey, MySQL, MariaDB and other native servers as nodes. Start with {@link dev.detsim.servers.NativeServer}. */
@NullMarked
package dev.detsim.servers;

import org.jspecify.annotations.NullMarked;
