/** Ordinary JUnit tests of failures that the order of threads alone decides, for people without detsim. */
@NullMarked
package dev.detsim.runner.order;

import org.jspecify.annotations.NullMarked;
