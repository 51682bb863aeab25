/** The extensions for Jupiter and jqwik, which have no effect outside a simulation, and the check of JUnit's version. Compiled for Java 17. */
@NullMarked
package dev.detsim.junit.extension;

import org.jspecify.annotations.NullMarked;
