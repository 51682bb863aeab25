package java.lang;

import dev.detsim.hooks.Nullable;

/**
 * Makes the calls of logging libraries free, so that a log level does not change a run. A free call has no scheduling points and takes no
 * virtual time. Each thread has one instance.
 *
 * <p>A call stops being free as soon as other threads could tell. The rest of it then runs like any other code. That happens when:
 * <ul>
 * <li>it reaches a scheduling point outside the logging library, such as a synchronized {@code toString} or the program's own appender;
 * <li>it blocks, spins, starts a thread, or uses the network or a disk.
 * </ul>
 *
 * <p>No call is free if the program can read what it logs, because it has attached an appender or redirected a standard stream.
 */
public final class DetsimLogCalls {
    /** A regular expression for the binary or internal names of the classes of logging libraries. */
    public static final String LIBRARIES =
            "(java.util.logging|ch.qos.logback|org.slf4j|org.tinylog|org.jboss.log(ging|manager)"
                    + "|org.apache.(logging|log4j|commons.logging)|org.springframework.boot.logging)[./].*";

    /** Stands for every site of a logging library during a free call. */
    private static final int FREE_SITE = 0x4C4F4700 | DetsimAccessPoints.IN_LIBRARY;
    /** Maximum number of free calls between two waits of a thread. A loop that only logs must let time pass and other threads run. */
    private static final int MOST_CALLS = 10_000;
    /** Maximum number of scheduling points that one call skips, in case the library polls. */
    private static final int MOST_POINTS = 1_000_000;

    private int depth;
    private int calls;
    private int skippedPoints;
    /** The values of the thread's fields with these names before the call. */
    private @Nullable Object called;
    private boolean isInCalled;

    DetsimLogCalls() {
    }

    /** Called at the start of a public method of a logger or a logging API. */
    public static void enter() {
        DetsimContinuation thread = metered();
        if (thread != null && thread.logCalls.depth++ == 0) {
            thread.logCalls.begin(thread);
        }
    }

    private void begin(DetsimContinuation thread) {
        if (calls < MOST_CALLS && !thread.dead && !thread.world.streams.areLogsRead()) {
            thread.isInFreeCall = true;
            skippedPoints = 0;
            called = thread.called;
            isInCalled = thread.isInCalled;
        }
    }

    /** Called at each end of that method. */
    public static void exit() {
        DetsimContinuation thread = metered();
        if (thread != null && thread.logCalls.depth > 0 && --thread.logCalls.depth == 0) {
            thread.logCalls.end(thread);
        }
    }

    @SuppressWarnings("NullAway") // The field of the thread can be null, too.
    private void end(DetsimContinuation thread) {
        if (thread.isInFreeCall) {
            thread.isInFreeCall = false;
            thread.called = called;
            thread.isInCalled = isInCalled;
            calls += skippedPoints > 0 ? 1 : 0;
        }
        called = null;
    }

    /** Returns the running thread, unless it does work that only the first run of a JVM does. */
    private static @Nullable DetsimContinuation metered() {
        DetsimContinuation thread = DetsimCarrier.running();
        return thread == null || thread.isInSharedInitializer() ? null : thread;
    }

    /** Returns the site that a logging library passes to the hook of a scheduling point. */
    public static int site(int site) {
        DetsimContinuation thread = metered();
        return thread != null && thread.skipsPoint() ? FREE_SITE : site;
    }

    /** Returns whether a free call skips a site. Any site outside a logging library ends the free call. */
    static boolean skips(DetsimContinuation thread, int site) {
        if (site != FREE_SITE) {
            thread.endFreeCall();
        }
        return site == FREE_SITE;
    }

    /** Counts a scheduling point of a free call, and returns whether the call may skip it. */
    boolean countPoint() {
        return ++skippedPoints <= MOST_POINTS;
    }

    /** Notes that the thread has waited. */
    public void waited() {
        calls = 0;
    }

    /** Called at the start of a method that attaches or returns an appender. Unless a logging library calls it, the program may read the log. */
    public static void sharesAppender() {
        DetsimContinuation thread = metered();
        if (thread != null && !isCalledByLibrary()) {
            thread.world.streams.logsAreRead();
        }
    }

    /** Called with each appender, handler or file that a logger gets, also from its configuration. */
    public static void addsDestination(@Nullable Object destination) {
        if (destination != null && metered() != null) {
            DetsimLogging.current().loggedObjects().addDestination(destination);
        }
    }

    /** Returns the text that replaces {@code Object.toString}, or null if that method should run. */
    static @Nullable String describe(Object object) {
        DetsimContinuation thread = metered();
        return thread != null && thread.isInFreeCall ? DetsimLogging.current().loggedObjects().describe(object) : null;
    }

    private static boolean isCalledByLibrary() {
        DetsimMode.enterReal();
        try {
            return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                    .dropWhile(DetsimOrigin::isHook).skip(1).limit(1)
                    .anyMatch(name -> name.matches(LIBRARIES)));
        } finally {
            DetsimMode.exitReal();
        }
    }
}
