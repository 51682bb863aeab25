/** The helper programs that simulated processes start. */
@NullMarked
package dev.detsim.tests.command;

import org.jspecify.annotations.NullMarked;
