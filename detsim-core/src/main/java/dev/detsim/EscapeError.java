package dev.detsim;

/** Code inside a world called something that the simulation does not control. */
public final class EscapeError extends Error {
    private static final long serialVersionUID = 1L;
    private static final String ESCAPE =
            " If the call has the same result in every run, you can wrap it in Detsim.escape(\"reason\", () -> …).";
    private final String call;
    private final String remedy;

    /** For a call, named as in Javadoc, with what to do instead. */
    public EscapeError(String call, String instead) {
        this(call, instead, true);
    }

    /** For something that {@code Detsim.escape} can wrap or not. It cannot wrap what a server does. */
    public EscapeError(String call, String instead, boolean canEscape) {
        super(call + " is not simulated, so it would make the run impossible to reproduce. Instead, " + instead + "."
                + (canEscape ? ESCAPE : ""));
        this.call = call;
        remedy = canEscape ? "" : ". To simulate it, " + instead;
    }

    /** Returns why a plain test runs without simulation. It includes the remedy unless the test has made the call itself. */
    public String reason() {
        return call + " is not simulated" + remedy;
    }

    /** The call, named as in Javadoc: {@code java.lang.ProcessBuilder.start()}. */
    public String call() {
        return call;
    }
}
