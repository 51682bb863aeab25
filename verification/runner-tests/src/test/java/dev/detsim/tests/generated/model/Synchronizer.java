package dev.detsim.tests.generated.model;

import java.util.function.Supplier;

/**
 * The object through which the threads of a program coordinate.
 *
 * @param fields     its declaration
 * @param isLocked   an expression that tells whether a thread holds it as a lock
 * @param operations generates one use of it
 */
record Synchronizer(String fields, String isLocked, Supplier<Code> operations) {
    Synchronizer(String fields, Supplier<Code> operations) {
        this(fields, "false", operations);
    }
}
