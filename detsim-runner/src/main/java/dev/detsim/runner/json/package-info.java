/** JSON as text: what files for machines are written in. */
@NullMarked
package dev.detsim.runner.json;

import org.jspecify.annotations.NullMarked;
