/** What detsim's own modules need of a world. It is compiled for Java 17, as the workloads are. */
@NullMarked
package dev.detsim.core.access;

import org.jspecify.annotations.NullMarked;
