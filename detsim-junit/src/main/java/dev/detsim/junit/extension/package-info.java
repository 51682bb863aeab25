/** What Jupiter and jqwik load as services. It has no effect outside a simulation. Compiled for Java 17. */
@NullMarked
package dev.detsim.junit.extension;

import org.jspecify.annotations.NullMarked;
