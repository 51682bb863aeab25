/** An order service of three machines, as people write them: nothing in it knows of detsim. */
@NullMarked
package dev.detsim.programs.orders;

import org.jspecify.annotations.NullMarked;
