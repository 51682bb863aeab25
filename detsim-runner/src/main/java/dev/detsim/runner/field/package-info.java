/** Fields of the code under test, as its class files have them. */
@NullMarked
package dev.detsim.runner.field;

import org.jspecify.annotations.NullMarked;
