/** The agent runs any valid class, however it was attached, and reports what it leaves out. */
@NullMarked
package dev.detsim.tests.rewriting;

import org.jspecify.annotations.NullMarked;
