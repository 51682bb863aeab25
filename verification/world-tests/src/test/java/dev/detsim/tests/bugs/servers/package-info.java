/**
 * Small servers as people write them, with sockets, files and threads. Each has one race, or relies on a time-out that is nearly
 * always long enough; beside it stands the right version, which may fail in no schedule.
 */
@NullMarked
package dev.detsim.tests.bugs.servers;

import org.jspecify.annotations.NullMarked;
