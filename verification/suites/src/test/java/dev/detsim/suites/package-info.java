/** Test suites of other projects, as they are. */
@NullMarked
package dev.detsim.suites;

import org.jspecify.annotations.NullMarked;
