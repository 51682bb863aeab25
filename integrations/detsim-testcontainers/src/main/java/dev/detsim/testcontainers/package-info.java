/** The nodes that stand for Testcontainers' containers. Start with {@link dev.detsim.testcontainers.SimulatedContainers}. */
@NullMarked
package dev.detsim.testcontainers;

import org.jspecify.annotations.NullMarked;
