/** Tests of the logging systems that nodes use, alone and under Spring Boot. */
@NullMarked
package dev.detsim.programs.logging;

import org.jspecify.annotations.NullMarked;
