package java.lang;

import java.util.Arrays;
import java.util.Objects;
import jdk.internal.misc.Signal;
import jdk.internal.misc.Signal.Handler;

/** The signal handlers of a simulated process. It gets signals from itself and from {@code Node.stop} only. */
public final class DetsimSignals {
    /** Linux has no signal of a higher number. */
    private static final int LAST = 64;
    /** The exit status of a process that a signal has ended, less the number of the signal. */
    private static final int ENDED = 128;
    /** By number; null until the program sets one. */
    private final Handler[] handlers = new Handler[LAST + 1];

    DetsimSignals() {
    }

    /** Sets the handler of a signal, and returns the one before. */
    Handler handle(Signal signal, Handler handler) {
        Objects.requireNonNull(signal, "sig");
        Objects.requireNonNull(handler, "handler");
        if (isTaken(signal)) {
            throw new IllegalArgumentException("Signal already used by VM or OS: " + signal);
        }
        Handler before = of(signal);
        handlers[signal.getNumber()] = handler;
        return before;
    }

    /** Forgets all handlers. */
    public void clear() {
        Arrays.fill(handlers, null);
    }

    private static boolean isTaken(Signal signal) {
        return switch (signal.getName()) {
            case "QUIT", "ILL", "FPE", "KILL", "SEGV", "STOP" -> true;
            default -> false;
        };
    }

    private Handler of(Signal signal) {
        Handler set = handlers[signal.getNumber()];
        return set != null ? set : switch (signal.getName()) {
            case "HUP", "INT", "TERM" -> Exit.INSTANCE;
            default -> Handler.SIG_DFL;
        };
    }

    /** Starts the thread that handles a signal which the process sends to itself. */
    void raise(Signal signal) {
        Handler handler = of(Objects.requireNonNull(signal, "sig"));
        if (isTaken(signal) || handler == Handler.SIG_DFL || handler == Handler.SIG_IGN) {
            throw new IllegalArgumentException("Unhandled signal: " + signal);
        }
        new Thread(null, new Delivery(signal, handler), signal + " handler", 0, false).start();
    }

    /** SIGTERM has come from outside: what the program has set for it happens. False if it has set nothing: the JVM shuts down. */
    public boolean terminate() {
        Signal signal = new Signal("TERM");
        Handler handler = of(signal);
        if (handler == Handler.SIG_DFL) {
            Runtime.getRuntime().halt(ENDED + signal.getNumber());
        } else if (handler != Exit.INSTANCE && handler != Handler.SIG_IGN) {
            handler.handle(signal);
        }
        return handler != Exit.INSTANCE;
    }

    /** The JVM's own handler, which programs may call from theirs. */
    private static final class Exit implements Handler {
        static final Exit INSTANCE = new Exit();

        @Override
        public void handle(Signal signal) {
            Runtime.getRuntime().exit(ENDED + signal.getNumber());
        }
    }

    /** What the thread does that handles a signal. */
    private record Delivery(Signal signal, Handler handler) implements Runnable {
        @Override
        public void run() {
            handler.handle(signal);
        }
    }
}
