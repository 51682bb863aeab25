/** Three programs with four mistakes each, to see that a failure explains itself: a cluster, a store, and a service with a pool. */
@NullMarked
package dev.detsim.tests.bugs.planted;

import org.jspecify.annotations.NullMarked;
