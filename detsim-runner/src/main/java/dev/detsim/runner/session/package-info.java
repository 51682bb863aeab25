/** Runs tests one after the other in the mode that the options select, and keeps their result files. */
@NullMarked
package dev.detsim.runner.session;

import org.jspecify.annotations.NullMarked;
