package dev.detsim.ci;

/** A reason to fail CI. Its message says what to do, so it is printed without a stack trace. */
final class CiException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CiException(String message) {
        super(message);
    }
}
