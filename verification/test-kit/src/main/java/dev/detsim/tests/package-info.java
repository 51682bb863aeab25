/** Support for the tests of all modules. */
@NullMarked
package dev.detsim.tests;

import org.jspecify.annotations.NullMarked;
