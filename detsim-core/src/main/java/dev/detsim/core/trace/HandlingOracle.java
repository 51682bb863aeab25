package dev.detsim.core.trace;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways in which main code can mishandle an injected error, the worst first. Plans and baseline entries depend on the words and headlines. */
public enum HandlingOracle {
    LISTENER("a listener stops accepting connections after an I/O error"),
    THREAD("a background thread or periodic task ends after an I/O error"),
    LOCK("a lock stays held after an I/O error"),
    RETRY("a failing call is retried without a pause"),
    CRASH("an I/O error leads to a programming error"),
    ACKNOWLEDGED("an operation is falsely acknowledged after an I/O error"),
    PARTIAL("an operation stays half done after an I/O error"),
    TWICE("a write or a request is done twice after an I/O error"),
    RESULT("the result is wrong after an I/O error that the caller never got"),
    SILENCE("a failed write is neither thrown nor logged"),
    HANG("a call never returns after an I/O error"),
    INTERRUPT("an interrupt is lost"),
    LEAK("a file or connection stays open after an I/O error"),
    LEFTOVER("a thread or temporary file is left behind after an I/O error");

    private final String headline;

    HandlingOracle(String headline) {
        this.headline = headline;
    }

    /** Returns the oracle with this {@link #word}. */
    public static Optional<HandlingOracle> named(String word) {
        return Stream.of(values()).filter(oracle -> oracle.word().equals(word)).findFirst();
    }

    /** Returns whether its findings in one method are one bug, whatever their lines are. */
    public boolean isOfMethod() {
        return this == LEAK || this == RETRY || this == ACKNOWLEDGED || this == PARTIAL || this == TWICE;
    }

    /** Returns its name in plans and in {@code detsim.symptoms}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String headline() {
        return headline;
    }
}
