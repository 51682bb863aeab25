/**
 * The JVMs in which runs happen. This package starts forked JVMs, exchanges messages with them, handles their death, and finds where the runs
 * of two JVMs diverge. It also describes the current JVM: its fingerprint, and the build that has started it.
 */
@NullMarked
package dev.detsim.runner.jvm;

import org.jspecify.annotations.NullMarked;
