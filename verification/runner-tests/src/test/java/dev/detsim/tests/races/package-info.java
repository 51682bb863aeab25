/** Data races that are named without being met, and right programs that are not accused. */
@NullMarked
package dev.detsim.tests.races;

import org.jspecify.annotations.NullMarked;
