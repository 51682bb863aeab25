/** Whether a change has mended what a report from before it tells of. */
@NullMarked
package dev.detsim.runner.fix;

import org.jspecify.annotations.NullMarked;
