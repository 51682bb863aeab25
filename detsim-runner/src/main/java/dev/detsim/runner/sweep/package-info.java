/**
 * The runner's own errors, and the kinds of failures. Saved plans, reports and baseline identifiers contain the full names of these errors,
 * so they must not move. A new class does not belong here.
 */
@NullMarked
package dev.detsim.runner.sweep;

import org.jspecify.annotations.NullMarked;
