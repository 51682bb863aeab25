package com.example.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.CallHold;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.concurrent.CompletableFuture;

class OvertakenCopyTest {
    @Simulation(seeds = 3)
    void theBackupKeepsTheLatestValue(Sim sim) throws Exception {
        sim.node("primary").main(SettingsServer.class).start();
        sim.node("backup").main(SettingsServer.class).start();
        var primary = new Settings("primary");

        CallHold firstCopy = sim.network().calls("Settings/Copy").holdNext();
        var first = CompletableFuture.runAsync(() -> primary.set("red"));
        firstCopy.await();
        primary.set("green");
        firstCopy.release();
        first.get();

        assertEquals("green", new Settings("backup").get());
    }
}
