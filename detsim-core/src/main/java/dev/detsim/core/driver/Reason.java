package dev.detsim.core.driver;

/**
 * What threads wait for at a device, for reports.
 *
 * @param words     follows "waits for", such as {@code bytes from db:5432}
 * @param isIdle    whether a program mostly waits like that, as a server does for its next client
 * @param isSuspect whether the wait can explain a hang even in a thread that runs none of the project's code
 */
public record Reason(String words, boolean isIdle, boolean isSuspect) {
    /** Nothing is known. */
    public static final Reason UNKNOWN = new Reason("network or disk I/O", false);

    /** Creates a reason that is not suspect. */
    public Reason(String words, boolean isIdle) {
        this(words, isIdle, false);
    }
}
