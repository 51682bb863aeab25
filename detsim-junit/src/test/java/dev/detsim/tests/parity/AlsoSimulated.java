package dev.detsim.tests.parity;

import dev.detsim.junit.Simulation;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Simulates a test that has a test annotation of Jupiter's. The plain copy of a sample lacks this annotation. */
@Simulation
@Retention(RetentionPolicy.RUNTIME)
@interface AlsoSimulated {
}
