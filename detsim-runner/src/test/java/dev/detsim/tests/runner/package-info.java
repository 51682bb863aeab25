/** Programs and tests that use the runner as a user would. The agent rewrites this package. */
@NullMarked
package dev.detsim.tests.runner;

import org.jspecify.annotations.NullMarked;
