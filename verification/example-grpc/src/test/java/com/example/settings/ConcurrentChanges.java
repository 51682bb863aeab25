package com.example.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Finds the bug of {@link OvertakenCopyTest} without knowing it. The servers have no disks, so they are not crashed. Surefire runs it only with
 * {@code -Dtest=ConcurrentChanges}.
 */
class ConcurrentChanges {
    @Simulation
    void theBackupEqualsThePrimary(Sim sim) throws Exception {
        List<Node> servers = List.of(sim.node("primary").main(SettingsServer.class).start(),
                sim.node("backup").main(SettingsServer.class).start());
        sim.faults(Faults.swarm().without(FaultKind.KILL, FaultKind.POWER_OFF), servers);
        var primary = new Settings("primary");
        var backup = new Settings("backup");

        for (int round = 0; round < 5; round++) {
            var red = CompletableFuture.runAsync(() -> primary.set("red"));
            var green = CompletableFuture.runAsync(() -> primary.set("green"));
            try {
                CompletableFuture.allOf(red, green).get();
                assertEquals(primary.get(), backup.get(), "the backup's value");
            } catch (ExecutionException | StatusRuntimeException unknownOutcome) {
                return; // A change that has failed may still arrive.
            }
            Thread.sleep(200);
        }
    }
}
