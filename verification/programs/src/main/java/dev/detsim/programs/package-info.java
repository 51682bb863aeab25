/** Programs, one for each library: small, but with the threads, sockets, files and clocks that such programs have. */
@NullMarked
package dev.detsim.programs;

import org.jspecify.annotations.NullMarked;
