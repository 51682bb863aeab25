package dev.detsim.maven;

/** A selection of tests that the JUnit Platform cannot express. The message is the reason, as a clause. */
final class Untranslatable extends Exception {
    private static final long serialVersionUID = 1;

    Untranslatable(String reason) {
        super(reason);
    }
}
