package dev.detsim.tests.input;

import dev.detsim.Simulator;
import dev.detsim.core.run.EarlyClasses;
import dev.detsim.core.run.Worlds;
import java.util.List;

/** Runs a simulation in a JVM that was started without the agent, and prints how that ended. */
final class WithoutAgent {
    /** Loaded by its name, as another JVM says. */
    private static final class Early {
    }

    private WithoutAgent() {
    }

    public static void main(String[] args) {
        String early = WithoutAgent.class.getName() + "$Early";
        EarlyClasses.load(List.of(early));
        try {
            System.out.println("ran, " + Simulator.seed(1).run(_ -> Thread.sleep(1)).steps() + " steps");
            System.out.println("early: " + EarlyClasses.names().contains(early) + ", points " + Worlds.accessPoints());
        } catch (IllegalStateException e) {
            System.out.println(e.getMessage());
        }
    }
}
