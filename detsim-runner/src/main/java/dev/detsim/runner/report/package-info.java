/** What a person reads: failure reports, summaries, the command that reproduces. */
@NullMarked
package dev.detsim.runner.report;

import org.jspecify.annotations.NullMarked;
