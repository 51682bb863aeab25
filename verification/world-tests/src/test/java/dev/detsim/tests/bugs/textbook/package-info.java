/**
 * Mistakes that every textbook on threads warns of, with two or three threads each. Beside each stands its corrected twin, which no
 * schedule may fail.
 */
@NullMarked
package dev.detsim.tests.bugs.textbook;

import org.jspecify.annotations.NullMarked;
