/** Tests of the exhaustive searches, and the programs that they run on. */
@NullMarked
package dev.detsim.tests.exhaustive;

import org.jspecify.annotations.NullMarked;
