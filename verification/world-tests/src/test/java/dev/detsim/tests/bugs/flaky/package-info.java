/**
 * Tests that fail now and then, each with the cause that a public record names for a test of a known project, and a twin with that
 * project's remedy. They are written anew, as small as the cause allows.
 */
@NullMarked
package dev.detsim.tests.bugs.flaky;

import org.jspecify.annotations.NullMarked;
