/**
 * Lays out and writes what the other stages have found: failure reports, the JSON report, saved plans and generated tests. This package makes
 * no run and decides no verdict, and only {@code session} uses it.
 */
@NullMarked
package dev.detsim.runner.output;

import org.jspecify.annotations.NullMarked;
