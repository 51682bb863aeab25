/** The helper programs that simulated processes start: the test's answers, a few file commands, and simple shell scripts. */
@NullMarked
package dev.detsim.core.command;

import org.jspecify.annotations.NullMarked;
