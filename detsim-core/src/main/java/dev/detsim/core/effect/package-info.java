/** The interfaces through which the decoders of protocols report what a service has changed in its dependencies. They are internal. */
@NullMarked
package dev.detsim.core.effect;

import org.jspecify.annotations.NullMarked;
