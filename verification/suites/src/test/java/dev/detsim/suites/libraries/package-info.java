/** Libraries that break a promise now and then when several threads use them. */
@NullMarked
package dev.detsim.suites.libraries;

import org.jspecify.annotations.NullMarked;
