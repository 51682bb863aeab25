/** The state that lasts for one build, in a JVM that serves several. */
@NullMarked
package dev.detsim.core.build;

import org.jspecify.annotations.NullMarked;
