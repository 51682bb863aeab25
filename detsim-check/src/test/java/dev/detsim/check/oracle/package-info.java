/** Compares each checker with a brute-force search for an execution that its guarantee allows. The searches share no code with the checkers. */
@NullMarked
package dev.detsim.check.oracle;

import org.jspecify.annotations.NullMarked;
