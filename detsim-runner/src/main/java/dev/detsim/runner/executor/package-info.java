/** Executes the runs of every check, classifies each run once, and adds it to the record of its test. */
@NullMarked
package dev.detsim.runner.executor;

import org.jspecify.annotations.NullMarked;
