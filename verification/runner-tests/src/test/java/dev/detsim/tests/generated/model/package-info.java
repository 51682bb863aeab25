/** A generator of small concurrent programs, and an interpreter for them. It uses no code of detsim. */
@NullMarked
package dev.detsim.tests.generated.model;

import org.jspecify.annotations.NullMarked;
