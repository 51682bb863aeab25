package dev.detsim.core.trace;

import static dev.detsim.core.trace.CallError.EADDRNOTAVAIL;
import static dev.detsim.core.trace.CallError.ECONNREFUSED;
import static dev.detsim.core.trace.CallError.ECONNRESET;
import static dev.detsim.core.trace.CallError.EHOSTUNREACH;
import static dev.detsim.core.trace.CallError.EIO;
import static dev.detsim.core.trace.CallError.EMFILE;
import static dev.detsim.core.trace.CallError.ENETUNREACH;
import static dev.detsim.core.trace.CallError.ENOSPC;

import java.util.List;
import java.util.stream.Stream;

/** The system call behind an {@link Operation}, with the errors that it can get although the program and its configuration are correct. */
public enum SystemCall {
    ACCEPT("accept", Operation.NETWORK, EMFILE),
    /** An attempt to open a TCP connection to another host. */
    CONNECT("connect", Operation.NETWORK, ECONNREFUSED, EHOSTUNREACH, EADDRNOTAVAIL, ENETUNREACH),
    /** A write to a TCP connection, at either of its ends. */
    SEND("send", Operation.SEND, ECONNRESET),
    /** A read from a TCP connection. */
    RECEIVE("receive", Operation.NETWORK, ECONNRESET),
    /** A call that only waits or wakes, or the scheduling point before a {@link #SEND}. It is no call site. */
    AUXILIARY("", Operation.NETWORK),
    /** A send that does not use TCP, such as that of a datagram or a mailbox. It gets no error. */
    SEND_MESSAGE("", Operation.NETWORK),
    OTHER_NETWORK("", Operation.NETWORK),
    /** The opening of a file or directory that exists. */
    OPEN("open", Operation.DISK, EMFILE, EIO),
    /** The same for a regular file that is only read. Only the search of error handling tells it from {@link #OPEN}. */
    OPEN_INPUT("open", Operation.DISK, EMFILE, EIO),
    /** An opening whose lookup will fail. Linux takes the descriptor first. */
    FAILING_OPEN("open", Operation.DISK, EMFILE),
    /** An opening that may create a file. */
    CREATE("open", Operation.DISK, EMFILE, ENOSPC, EIO),
    READ("read", Operation.TRANSFER, EIO),
    /** A write that keeps the length of its file. */
    OVERWRITE("write", Operation.TRANSFER, EIO),
    /** A write that makes its file longer. */
    APPEND("write", Operation.TRANSFER, ENOSPC, EIO),
    /** A write to a device, such as {@code /dev/null}. */
    DEVICE_WRITE("write", Operation.TRANSFER),
    FSYNC("fsync", Operation.FSYNC, EIO),
    TRUNCATE("truncate", Operation.DISK, EIO),
    RENAME("rename", Operation.DISK, EIO, ENOSPC),
    /** The removal of a file or directory. */
    UNLINK("unlink", Operation.DISK, EIO),
    MKDIR("mkdir", Operation.DISK, ENOSPC, EIO),
    /** A call such as {@code stat}, which changes nothing and gets no error. */
    LOOKUP("", Operation.DISK),
    OTHER_DISK("", Operation.DISK),
    /** The end of a node's faults, before which a search can restart the node. */
    END("", Operation.END),
    /** The lookup of a host name. Only the search of error handling knows this call and those that follow. */
    RESOLVE("lookup", Operation.NETWORK),
    /** A wait that an interrupt can end. */
    WAIT("wait", Operation.NETWORK),
    /** A wait for another thread, with a timeout. */
    TIMED_WAIT("deadline", Operation.NETWORK),
    /** A call of code that a test has passed in. */
    CALLBACK("callback", Operation.NETWORK),
    JDBC("jdbc", Operation.NETWORK);

    private final String word;
    private final Operation operation;
    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<CallError> errors;

    SystemCall(String word, Operation operation, CallError... errors) {
        this.word = word;
        this.operation = operation;
        this.errors = List.of(errors);
    }

    /** Returns whether it sends data or changes a file. */
    public boolean isWrite() {
        return switch (this) {
            case SEND, SEND_MESSAGE, OVERWRITE, APPEND, TRUNCATE, RENAME, UNLINK -> true;
            default -> false;
        };
    }

    /** Returns its name for users; empty if it stands for several calls. */
    public String word() {
        return word;
    }

    public Operation operation() {
        return operation;
    }

    public List<CallError> errors() {
        return errors;
    }

    /** Returns its {@link #errors}, followed by the faults that only the search of error handling injects. */
    public List<CallError> faults() {
        return Stream.concat(errors.stream(), switch (this) {
            case RECEIVE -> Stream.of(CallError.CLOSED, CallError.SHORT, CallError.SILENT, CallError.LATE);
            case SEND -> Stream.of(CallError.STALLED);
            case OPEN_INPUT -> Stream.of(CallError.TRUNCATED, CallError.ENOENT, CallError.EACCES);
            case CREATE -> Stream.of(CallError.EACCES);
            case RESOLVE -> Stream.of(CallError.EAI_AGAIN);
            case WAIT -> Stream.of(CallError.INTERRUPT);
            case TIMED_WAIT -> Stream.of(CallError.TIMEOUT);
            case CALLBACK -> Stream.of(CallError.EXCEPTION);
            case JDBC -> Stream.of(CallError.SQL_ERROR);
            default -> Stream.<CallError>empty();
        }).toList();
    }

    /** Returns whether it changes a file or a directory, or makes a change durable. */
    public boolean changesFiles() {
        return switch (this) {
            case CREATE, RENAME, UNLINK, MKDIR, OVERWRITE, APPEND, TRUNCATE, FSYNC -> true;
            default -> false;
        };
    }

    /** Returns whether it is a call on a file or directory. */
    public boolean isOfDisk() {
        return operation != Operation.NETWORK && operation != Operation.SEND && operation != Operation.END;
    }
}
