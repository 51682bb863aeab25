package com.example.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The two tests of the example fail with its bug, and only with it. */
class SettingsExampleTest {
    /** Returns the first failures with the bug. A node inherits the system properties of the JVM. */
    private static List<Throwable> failures(int seeds, int most, String name, SimBody body) {
        System.setProperty("settings.bug", "true");
        try {
            return LongStream.range(0, seeds)
                    .mapToObj(seed -> Simulator.seed(seed).named("com.example.settings." + name).result(body))
                    .map(RunResult::failure).flatMap(Optional::stream).limit(most).toList();
        } finally {
            System.clearProperty("settings.bug");
        }
    }

    @Test
    void theScriptFailsInEverySeed() {
        assertThat(failures(3, 3, "OvertakenCopyTest.theBackupKeepsTheLatestValue",
                new OvertakenCopyTest()::theBackupKeepsTheLatestValue)).hasSize(3)
                .allSatisfy(failure -> assertThat(failure).hasMessage("expected: <green> but was: <red>"));
    }

    @Test
    void theDefaultSeedsFindTheBug() {
        assertThat(failures(Simulation.DEFAULT_SEEDS, 1, "ConcurrentChanges.theBackupEqualsThePrimary",
                new ConcurrentChanges()::theBackupEqualsThePrimary)).singleElement()
                .satisfies(failure -> assertThat(failure).hasMessageStartingWith("the backup's value ==> expected"));
    }

    @Simulation(seeds = 5)
    void randomFaultsPassWithoutTheBug(Sim sim) throws Exception {
        new ConcurrentChanges().theBackupEqualsThePrimary(sim);
    }
}
