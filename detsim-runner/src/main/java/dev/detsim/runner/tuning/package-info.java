/** Chooses the compiler and the collector of a JVM that simulates. The build plugins use this package too, so it needs only Java 17. */
@NullMarked
package dev.detsim.runner.tuning;

import org.jspecify.annotations.NullMarked;
