/** What detsim-postgres and detsim-servers share. Not an API. */
@NullMarked
package dev.detsim.servers.common;

import org.jspecify.annotations.NullMarked;
