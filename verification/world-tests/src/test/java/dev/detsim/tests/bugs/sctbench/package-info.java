/**
 * The 28 small programs of SCTBench that Fray was measured with, written anew from their published descriptions: P. Thomson,
 * A. Donaldson, A. Betts, <i>Concurrency Testing Using Controlled Schedulers: An Empirical Study</i>, ACM Transactions on Parallel
 * Computing 2(4), 2016; and for those that it took from others, L. Cordeiro, B. Fischer, <i>Verifying Multi-threaded Software Using
 * SMT-based Context-Bounded Model Checking</i>, ICSE 2011.
 */
@NullMarked
package dev.detsim.tests.bugs.sctbench;

import org.jspecify.annotations.NullMarked;
