/** A small Spring Boot service, in a package of its own so that component scanning finds nothing else. */
@NullMarked
package dev.detsim.workloads.shop;

import org.jspecify.annotations.NullMarked;
