/** Keeps secrets out of every output. The build plugins use this package too, so it needs only Java 17 and no other part of detsim. */
@NullMarked
package dev.detsim.core.secret;

import org.jspecify.annotations.NullMarked;
