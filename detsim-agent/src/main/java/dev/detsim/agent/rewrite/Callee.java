package dev.detsim.agent.rewrite;

/** What a call instruction runs, as far as the class hierarchy tells without the receiver. */
public sealed interface Callee {
    /** A method of this JDK class or interface, by its internal name. */
    record Jdk(String owner) implements Callee {
    }

    /** The cases that name no JDK class. */
    enum Other implements Callee {
        /** Application code, which has its own scheduling points, or a class that cannot be found. */
        APPLICATION,
        /** A method that an application interface inherits from a JDK interface. */
        INHERITED_INTERFACE,
        /** A method that an application interface declares, and that a class could inherit from its JDK superclass. */
        DECLARED_INTERFACE
    }
}
