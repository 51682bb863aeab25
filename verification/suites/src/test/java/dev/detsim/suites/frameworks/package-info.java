/** Ordinary tests that use Spring and Mockito, and know nothing of detsim. */
@NullMarked
package dev.detsim.suites.frameworks;

import org.jspecify.annotations.NullMarked;
