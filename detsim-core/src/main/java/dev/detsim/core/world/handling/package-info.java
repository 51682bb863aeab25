/**
 * The runs of the search of error handling. The test only drives the main code, and its own verdict does not count.
 *
 * <p>{@code ErrorHandling} takes the place of the world's call faults. It lists the main code's I/O calls, or injects one error.
 * {@code ProgramObserver} adds its waits, callbacks and JDBC calls. {@code ErrorPath} follows that error through the handlers. At the end, the oracles judge the state that has outlived it. All of this runs in
 * real mode, and is the same in every JVM.
 *
 * <p>A run without a fault describes itself by keys, whose hashes a case gets in its plan. {@code LeakOracle} and {@code WorkWatch} compare
 * against those. Bytecode only names a line, or excuses a handler that logs or answers its caller.
 *
 * <p>{@code EffectComparison} records what the servers commit. From a run without an error, {@code Expectations} derives the effects of the
 * operation around each call. A case gets them in its plan, and {@code EffectOracle} compares them with its own.
 */
@NullMarked
package dev.detsim.core.world.handling;

import org.jspecify.annotations.NullMarked;
