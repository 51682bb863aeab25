/** The table that closes a test run. It is compiled for Java 17, because the Maven plugin prints it. */
@NullMarked
package dev.detsim.runner.output.table;

import org.jspecify.annotations.NullMarked;
