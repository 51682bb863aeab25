package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Fails if its server is started twice: no test by its name, {@link WhatItTakesTest} runs it. */
class ForgetfulServer {
    @Simulation(seeds = 20)
    void isStartedOnce(Sim sim) throws Exception {
        var starts = new AtomicInteger();
        var server = sim.node("server").main(() -> {
            starts.incrementAndGet();
            while (true) {
                Thread.sleep(Duration.ofMillis(10));
            }
        }).start();
        sim.faults(Faults.swarm().quorum(0), List.of(server));
        Thread.sleep(Duration.ofSeconds(20));
        sim.heal();
        assertThat(starts).hasValue(1);
    }
}
