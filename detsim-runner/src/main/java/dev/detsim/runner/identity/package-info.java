/** Decides whether two failures are the same. {@link dev.detsim.runner.identity.FailureIdentity} has every such rule. */
@NullMarked
package dev.detsim.runner.identity;

import org.jspecify.annotations.NullMarked;
