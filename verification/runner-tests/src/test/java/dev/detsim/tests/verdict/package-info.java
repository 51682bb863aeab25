/** Black-box tests that each test gets one true verdict in every output, whichever options are combined. */
@NullMarked
package dev.detsim.tests.verdict;

import org.jspecify.annotations.NullMarked;
