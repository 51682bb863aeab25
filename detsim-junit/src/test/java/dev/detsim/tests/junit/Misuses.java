package dev.detsim.tests.junit;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

/** Simulations that must be refused: never selected but by the test that says with which words. */
public final class Misuses {
    private Misuses() {
    }

    /** Not visible. */
    public static class PrivateMethod {
        @Simulation
        @SuppressWarnings("unused")
        private void test() {
        }
    }

    /** No instance. */
    public static class StaticMethod {
        @Simulation
        static void test() {
        }
    }

    /** No body. */
    public abstract static class AbstractMethod {
        @Simulation
        abstract void test();
    }

    /** Implements the method, and so hides the annotation. */
    public static class OfAbstractMethod extends AbstractMethod {
        @Override
        void test() {
        }
    }

    /** A result. */
    public static class Result {
        @Simulation
        int test() {
            return 1;
        }
    }

    /** No seeds. */
    public static class NoSeeds {
        @Simulation(seeds = 0)
        void test() {
        }
    }

    /** Two choices of seeds. */
    public static class SeedAndSeeds {
        @Simulation(seed = 3, seeds = 10)
        void test() {
        }
    }

    /** A time limit below zero. */
    public static class NegativeLimit {
        @Simulation(timeLimit = "-5s")
        void test() {
        }
    }

    /** An ordinary test that asks for a world. */
    public static class Ordinary {
        @Test
        void test(Sim sim) {
        }
    }

    /** A test of JUnit 4 too. */
    public static class TwoFrameworks {
        @org.junit.Test
        @Simulation
        public void test() {
        }
    }

    /** Holds an inner class. */
    public static class Outer {
        class Inner {
            @Simulation
            void test() {
            }
        }
    }
}
