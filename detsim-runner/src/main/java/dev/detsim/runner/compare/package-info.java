/** Where two runs of one seed part. */
@NullMarked
package dev.detsim.runner.compare;

import org.jspecify.annotations.NullMarked;
