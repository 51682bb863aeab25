/** The record of a test, and the one function that judges it. Nothing here runs a test, prints or writes a file. */
@NullMarked
package dev.detsim.runner.verdict;

import org.jspecify.annotations.NullMarked;
