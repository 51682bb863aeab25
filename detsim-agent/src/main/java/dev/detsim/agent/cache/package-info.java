/** The files that keep rewritten classes for later JVMs. */
@NullMarked
package dev.detsim.agent.cache;

import org.jspecify.annotations.NullMarked;
