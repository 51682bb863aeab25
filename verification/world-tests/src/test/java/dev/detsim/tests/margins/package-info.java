/** Programs whose bugs need a delay or a pause of the right length, their corrected forms, and tests of the faults that find those bugs. */
@NullMarked
package dev.detsim.tests.margins;

import org.jspecify.annotations.NullMarked;
