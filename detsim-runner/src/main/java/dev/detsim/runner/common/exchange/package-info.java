/** JSON, and the records that a test JVM passes to the Maven plugin as JSON. This package is compiled for Java 17. */
@NullMarked
package dev.detsim.runner.common.exchange;

import org.jspecify.annotations.NullMarked;
