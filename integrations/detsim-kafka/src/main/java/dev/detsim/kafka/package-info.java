/** Real Kafka brokers as nodes. Start with {@link dev.detsim.kafka.Kafka}. */
@NullMarked
package dev.detsim.kafka;

import org.jspecify.annotations.NullMarked;
