/** The forms of trouble that a run has shown, as data, and the recognition of trouble in text. */
@NullMarked
package dev.detsim.core.symptom;

import org.jspecify.annotations.NullMarked;
