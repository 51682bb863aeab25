/** The names of options. It is compiled for Java 17 and uses no other package, because the test engine and both build plugins need it. */
@NullMarked
package dev.detsim.runner.names;

import org.jspecify.annotations.NullMarked;
