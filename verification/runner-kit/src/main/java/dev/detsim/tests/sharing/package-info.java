/** Lets tests share the JVMs that the runner starts for replays, shrinking, forks and the race detector. */
@NullMarked
package dev.detsim.tests.sharing;

import org.jspecify.annotations.NullMarked;
