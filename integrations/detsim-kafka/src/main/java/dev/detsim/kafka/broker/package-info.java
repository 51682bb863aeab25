/** Internal code that runs on a broker's own class path. */
@NullMarked
package dev.detsim.kafka.broker;

import org.jspecify.annotations.NullMarked;
