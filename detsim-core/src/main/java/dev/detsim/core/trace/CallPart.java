package dev.detsim.core.trace;

/** The role of a write to a connection, which decides the faults that a search tries before it. */
public enum CallPart {
    /** Any other operation. */
    OTHER,
    /** The start of an HTTP/1.1 request or of a gRPC call. */
    HTTP_REQUEST,
    /** The same, from the application to a stub. */
    STUB_HTTP_REQUEST,
    /** A request of the application to a stub in another protocol. */
    STUB_REQUEST,
    /** Any write of a stub's reply to the application. */
    STUB_REPLY;

    /** The start of the location of a reply's later writes. */
    static final String REST_OF_REPLY = "the rest of a stub's reply to ";

    /** Describes a write of a call to a stub. {@code isStart} tells whether the write begins its message. */
    public String location(String caller, boolean isStart) {
        return (this != STUB_REPLY ? "a request to a stub from " : isStart ? "a stub's reply to " : REST_OF_REPLY)
                + caller;
    }

    /** Returns whether the call can get an HTTP error. */
    public boolean isHttpRequest() {
        return this == HTTP_REQUEST || this == STUB_HTTP_REQUEST;
    }

    /** Returns whether it belongs to a call of the application to a stub. */
    public boolean isOfStub() {
        return this != OTHER && this != HTTP_REQUEST;
    }
}
