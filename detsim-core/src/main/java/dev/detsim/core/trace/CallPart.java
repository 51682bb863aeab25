package dev.detsim.core.trace;

/** The role of a write to a connection, which decides the faults that a search tries before it. */
public enum CallPart {
    /** Any other operation. */
    OTHER,
    /** The start of an HTTP/1.1 request. */
    HTTP_REQUEST,
    /** The start of an HTTP/1.1 request of the application to a stub. */
    STUB_HTTP_REQUEST,
    /** A request of the application to a stub in another protocol. */
    STUB_REQUEST,
    /** A stub's reply to the application. */
    STUB_REPLY;

    /** Returns whether the call can get an HTTP error. */
    public boolean isHttpRequest() {
        return this == HTTP_REQUEST || this == STUB_HTTP_REQUEST;
    }

    /** Returns whether it belongs to a call of the application to a stub. */
    public boolean isOfStub() {
        return this != OTHER && this != HTTP_REQUEST;
    }
}
