/** The verdict on a sweep. Nothing here runs a seed, prints or writes a file. */
@NullMarked
package dev.detsim.runner.verdict;

import org.jspecify.annotations.NullMarked;
