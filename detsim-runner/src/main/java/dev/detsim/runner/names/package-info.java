/** The names of options. It is compiled for Java 17 and uses only the agent's lookup, because the test engine and both build plugins need it. */
@NullMarked
package dev.detsim.runner.names;

import org.jspecify.annotations.NullMarked;
