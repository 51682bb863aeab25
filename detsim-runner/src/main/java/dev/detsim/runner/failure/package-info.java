/** The stages that a failing seed passes through: found, replayed, shrunk and reported. */
@NullMarked
package dev.detsim.runner.failure;

import org.jspecify.annotations.NullMarked;
