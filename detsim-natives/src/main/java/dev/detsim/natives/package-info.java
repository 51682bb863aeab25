/** Native libraries that are simulated: their static variables, and the functions of the system that they call. */
@NullMarked
package dev.detsim.natives;

import org.jspecify.annotations.NullMarked;
