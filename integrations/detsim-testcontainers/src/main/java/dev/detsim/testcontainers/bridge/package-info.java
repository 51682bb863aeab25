/** Internal: what the agent's hooks call, and what the modules of the servers implement. */
@NullMarked
package dev.detsim.testcontainers.bridge;

import org.jspecify.annotations.NullMarked;
