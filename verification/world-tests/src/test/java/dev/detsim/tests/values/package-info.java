/** Writes to fields, as reports and events tell of them. */
@NullMarked
package dev.detsim.tests.values;

import org.jspecify.annotations.NullMarked;
