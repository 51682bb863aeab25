/** JVMs and other processes that tests start. */
@NullMarked
package dev.detsim.tests.jvm;

import org.jspecify.annotations.NullMarked;
