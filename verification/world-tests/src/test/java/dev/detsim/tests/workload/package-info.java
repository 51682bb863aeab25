/** Tests of the workload runner and of each workload, on correct and on broken systems. */
@NullMarked
package dev.detsim.tests.workload;

import org.jspecify.annotations.NullMarked;
