package dev.detsim.core.plan;

import java.util.List;

/** The errors of {@link dev.detsim.FaultKind#ERROR_REPLY}. A fault's strength is the {@link #number} of one. */
public enum ErrorReply {
    TOO_MANY_REQUESTS("429", "Too Many Requests"),
    UNAVAILABLE("503", "Service Unavailable"),
    /** The only error that comes after the request has taken effect. */
    GATEWAY_TIMEOUT("504", "Gateway Timeout"),
    SERIALIZATION_FAILURE("40001", "serialization failure"),
    DEADLOCK("40P01", "deadlock");

    /** The errors of HTTP calls. */
    public static final List<ErrorReply> HTTP = List.of(TOO_MANY_REQUESTS, UNAVAILABLE, GATEWAY_TIMEOUT);
    /** The errors of transactions. */
    public static final List<ErrorReply> SQL = List.of(SERIALIZATION_FAILURE, DEADLOCK);
    private static final List<ErrorReply> ALL = List.of(values());

    private final String code;
    private final String reason;

    ErrorReply(String code, String reason) {
        this.code = code;
        this.reason = reason;
    }

    /** Returns the error with this {@link #number}. */
    public static ErrorReply numbered(int number) {
        return ALL.get(number);
    }

    /** Returns the error that the end of a plan's line names, such as {@code with 503}. */
    static ErrorReply parse(String text) {
        return ALL.stream().filter(error -> text.equals("with " + error.code)).findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the error of error-reply is [" + EditedText.excerpt(text)
                                + "]: expected [with CODE], where CODE is one of "
                                + ALL.stream().map(ErrorReply::code).toList()));
    }

    /** Returns the strength of its faults, which plans do not show. */
    public int number() {
        return ALL.indexOf(this);
    }

    /** Returns the HTTP status or the SQLSTATE. */
    public String code() {
        return code;
    }

    /** Returns the code, followed by its meaning. */
    public String text() {
        return code + " " + reason;
    }

    /** Returns whether it is an error of HTTP calls that keeps the request from the server. */
    public boolean isRejection() {
        return this == TOO_MANY_REQUESTS || this == UNAVAILABLE;
    }

    /** Returns whether it is an error of HTTP calls. */
    public boolean isHttp() {
        return HTTP.contains(this);
    }
}
