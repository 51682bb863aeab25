package dev.detsim.core.driver;

import dev.detsim.core.effect.EffectSink;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.SystemCall;
import java.time.Duration;
import java.util.Optional;

/** The network's view of the faults on single calls. A call is a request on a TCP connection, and its reply. The defaults inject nothing. */
public interface Calls {
    /** The calls of a world without faults. */
    Calls NONE = new Calls() {
    };

    /** What {@link #opened} calls a directory, and a socket. */
    String DIRECTORY = "directory stream";
    String SOCKET = "socket";

    /**
     * The code on whose behalf a thread makes a call.
     *
     * @param isApplication false if it is the test's own call
     * @param location      a line of that code
     * @param isOnStack     false if the thread works for that code asynchronously
     */
    record Caller(boolean isApplication, String location, boolean isOnStack) {
    }

    /** The other end of a call. */
    enum Peer {
        /** The call is on a file, or on a socket that listens. */
        NONE,
        /** The caller's process has accepted the connection. */
        CLIENT,
        LOCAL_SERVER,
        /** A server on another host, such as a container. */
        REMOTE_SERVER;

        /** Returns whether the caller's process has opened the connection. */
        public boolean isServer() {
            return this == LOCAL_SERVER || this == REMOTE_SERVER;
        }
    }

    /** A socket that listens on a port. */
    interface Listener {
        int port();

        boolean isClosed();

        boolean hasWaitingConnection();
    }

    /** Notes that the running thread opens a TCP connection, or writes to it. */
    default void sends(Object connection, Host peer) {
    }

    /** Notes that a read or a write tells the program that a TCP connection has ended. */
    default void reportsEnd(Object connection) {
    }

    /** Returns whether any system call may get an error now. Only then does {@link #errorOf} have to be asked. */
    default boolean hasCallErrors() {
        return false;
    }

    /**
     * Returns the error for the system call that the running thread makes now, and counts it as injected.
     *
     * @param peer what a retry of the call has in common with it, such as an address; empty for calls on files
     */
    default Optional<CallError> errorOf(SystemCall call, String peer) {
        return Optional.empty();
    }

    /** Does the same for a call on a file or directory. */
    default Optional<CallError> errorOfFile(SystemCall call, String path) {
        return errorOf(call, "");
    }

    /** Does the same for a call on a socket, whose other end {@code name} describes. */
    default Optional<CallError> errorOfSocket(SystemCall call, String name, Peer peer) {
        return errorOf(call, name);
    }

    /** Returns whether errors also hit the files that no node has changed, the connections within a host, and reads whose data has arrived. */
    default boolean failsAnyCall() {
        return false;
    }

    /** Notes that the running thread opens a file, a directory or a socket. */
    default void opened(Object handle, String what) {
    }

    /** Notes that the program refers to what a handle stands for by a {@code FileDescriptor}, or by a descriptor's number. */
    default void names(Object descriptor, Object handle) {
    }

    /** Notes that a read of the running thread has met the end of a file or connection. */
    default void meetsEnd(Object source) {
    }

    /** Notes that the running thread's call on a socket has a timeout. */
    default void hasTimeout(long nanos) {
    }

    /** Notes that the running thread writes a part of a gRPC call. If that begins a call with a deadline, {@code left} is the time until then. */
    default void writesGrpc(Optional<Duration> left) {
    }

    /** Returns the nanoseconds for which {@link CallError#LATE} keeps data back. */
    default long lateness() {
        return 0;
    }

    /** Notes that something with an equal handle is closed. */
    default void closed(Object handle) {
    }

    /** Notes that the running thread is about to read from a connection, before it asks for that call's error. */
    default void receives(boolean hasData) {
    }

    /** Notes that the running thread calls {@code accept}. */
    default void accepts(Listener listener) {
    }

    /** Returns the collector of side effects; empty unless the run compares them. */
    default Optional<EffectSink> effectSink() {
        return Optional.empty();
    }

    /** Notes that a call has failed at a limit that the test has set, which explains symptoms as a fault does. */
    default void hitsLimit() {
    }

    /** Notes that the calling process connects to a node. */
    default void connects(Host client, Host server) {
    }

    /** Returns the code for which the running thread works; empty unless a search is listing the calls to stubs. */
    default Optional<Caller> caller() {
        return Optional.empty();
    }

    /** Notes that the running thread has read a request. */
    default void serves() {
    }

    /** Describes the write whose operation is passed next. {@code location} is the {@link CallPart#location} of a call to a stub, or names a gRPC call. */
    default void writes(CallPart part, String location) {
    }

    /** Notes that a call within the test's node gets no faults, because the test makes it. */
    default void skips(Caller caller) {
    }

    /** Notes that a connection has a request that is neither plain HTTP/1.1 nor plain gRPC. */
    default void usesOtherProtocol(Host client, Host server) {
    }

    /** Returns whether an HTTP request may get an error that keeps it from the server, now or later in this run. */
    default boolean mayRejectRequests() {
        return false;
    }

    /** Returns the error for the HTTP request that the running thread begins now, and counts it as injected. Rejections need {@code canReject}. */
    default Optional<ErrorReply> takeError(Host client, Host server, boolean canReject) {
        return Optional.empty();
    }
}
