/** Tests of the record of symptoms. */
@NullMarked
package dev.detsim.tests.symptom;

import org.jspecify.annotations.NullMarked;
