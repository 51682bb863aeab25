/** Findings of Jepsen tests, reproduced with the workloads on released versions of Hazelcast, jgroups-raft and Kafka. */
@NullMarked
package dev.detsim.jepsen;

import org.jspecify.annotations.NullMarked;
