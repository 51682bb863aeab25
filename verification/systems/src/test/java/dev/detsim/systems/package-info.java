/** Large distributed systems, started from their released jars with their own main classes. */
@NullMarked
package dev.detsim.systems;

import org.jspecify.annotations.NullMarked;
