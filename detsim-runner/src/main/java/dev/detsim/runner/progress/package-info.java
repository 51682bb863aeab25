/** Ends silences on the console. The build plugins use this package too, so it needs only Java 17. */
@NullMarked
package dev.detsim.runner.progress;

import org.jspecify.annotations.NullMarked;
