/** Runs generated concurrent programs under the agent, and compares their outcomes with those of an interpreter. */
@NullMarked
package dev.detsim.tests.generated;

import org.jspecify.annotations.NullMarked;
