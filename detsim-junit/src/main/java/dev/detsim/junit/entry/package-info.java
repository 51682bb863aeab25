/** The listeners and filters that the JUnit Platform loads as services. Compiled for Java 17. */
@NullMarked
package dev.detsim.junit.entry;

import org.jspecify.annotations.NullMarked;
