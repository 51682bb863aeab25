package java.lang;

import dev.detsim.hooks.Nullable;
import java.io.PrintStream;

/** The standard output and error of the calling process. Methods are called on the world's carrier. */
public abstract class DetsimStandardStreams {
    protected DetsimStandardStreams() {
    }

    /** Returns standard output; {@code real} is that of the JVM. */
    public abstract PrintStream out(PrintStream real);

    /** Returns standard error; {@code real} is that of the JVM. */
    public abstract PrintStream err(PrintStream real);

    /** Redirects standard output. Like {@code System.setOut}, this accepts null. */
    public abstract void setOut(@Nullable PrintStream stream);

    /** Redirects standard error. */
    public abstract void setErr(@Nullable PrintStream stream);

    /** Returns whether a stream is the initial standard output or error of a process. */
    public abstract boolean isStandard(PrintStream stream);

    /** Notes that the program has an appender or a handler through which it can read what is logged. */
    public abstract void logsAreRead();

    /** Returns whether the program has such an appender, or has ever redirected a standard stream. */
    public abstract boolean areLogsRead();

    /** Records a log entry of the calling thread, with its exception or null. The logger itself prints the entry. */
    public abstract void logged(Object line, @Nullable Throwable thrown);

    /** Notes that the calling thread passes an entry to a logger's appenders, or begins to print an exception. */
    public abstract void beginEntry(Object entry);

    /** Records that entry as a symptom, if it is one. The logger is null for an exception. */
    public abstract void endEntry(@Nullable Object logger, Object entry);

    /** Lets other threads run if the calling thread keeps logging. A loop that does little else has no other scheduling point. */
    public abstract void afterEntry();

    /** Takes an exception with which the calling thread completes a future. */
    public abstract void failsFuture(Throwable exception);

    /** Notes that the calling thread gets the result of a future. The argument is the future, its boxed result, or a stage that depends on it. */
    public abstract void readsFuture(Object source);

    /** Takes the exception that ends the calling thread before the thread's handler runs, and null after it. */
    public abstract void endsThread(@Nullable Throwable exception);
}
