package dev.detsim.benchmarks;

/** What is measured in pairs: some calls of ordinary code in a world, beside the same without one. */
public enum Call {
    /** The bare switch has no choice, no time and no trace. */
    YIELD("`Thread.yield` of 2 threads", "a bare `Continuation`", 1_000_000, n -> RawContinuations.run(2, n),
            n -> InWorld.run(1, _ -> Bodies.yields(2, n))),
    /** The same with more stacks. */
    YIELD_OF_100("`Thread.yield` of 100 threads", "a bare `Continuation`", 1_000_000, n -> RawContinuations.run(100, n),
            n -> InWorld.run(1, _ -> Bodies.yields(100, n))),
    /** Turns of two threads by wait and notify. */
    MONITOR("a handoff with `wait` and `notify`", Bodies::monitor),
    /** Turns of two threads by a lock and its conditions. */
    CONDITION("a handoff with `ReentrantLock` and `Condition`", Bodies::condition),
    /** Blocking sockets. */
    TCP("a round trip, `Socket`", Bodies::echo),
    /** A server that selects. */
    SELECTOR("a round trip, `Selector`", EchoBodies::selector),
    /** Datagrams. */
    UDP("a round trip, `DatagramSocket`", EchoBodies::datagrams),
    /** A small write and its fsync. */
    FORCE("64 bytes appended and fsynced", Bodies::append),
    /** Nothing but a start and an end. */
    WORLD("a simulation of two short threads", "two real threads", 100, times(Bodies::twoThreads),
            times(() -> InWorld.run(1, _ -> Bodies.twoThreads()))),
    /** Each node asks the next one. */
    NODES_100("a round trip among 100 nodes", "among 3", 600_000, n -> nodes(3, n), n -> nodes(100, n)),
    /** The same with more nodes. */
    NODES_1000("a round trip among 1,000 nodes", "among 3", 600_000, n -> nodes(3, n), n -> nodes(1000, n));

    private static final String NODES = "among 3";
    private static final int BATCH = 5_000;
    private final String text;
    private final String beside;
    private final int batch;
    private final Body baseline;
    private final Body measured;

    /** Makes some calls. */
    private interface Body {
        void run(int calls) throws Exception;
    }

    /** Makes one. */
    private interface Once {
        void run() throws Exception;
    }

    Call(String text, Body body) {
        this(text, "the JDK", BATCH, body, n -> InWorld.run(1, _ -> body.run(n)));
    }

    Call(String text, String beside, int batch, Body baseline, Body measured) {
        this.text = text;
        this.beside = beside;
        this.batch = batch;
        this.baseline = baseline;
        this.measured = measured;
    }

    private static Body times(Once once) {
        return calls -> {
            for (int n = 0; n < calls; n++) {
                once.run();
            }
        };
    }

    private static void nodes(int count, int trips) {
        InWorld.run(1, sim -> EchoBodies.nodes(sim, count, trips));
    }

    /** As the table has it. */
    public String text() {
        return text;
    }

    /** What it is compared with. */
    public String beside() {
        return beside;
    }

    /** Whether the baseline runs in a world, too. */
    public boolean isInWorldsOnly() {
        return beside.equals(NODES);
    }

    /** Makes a batch of calls, and returns how many. */
    public int run(boolean isBaseline) throws Exception {
        (isBaseline ? baseline : measured).run(batch);
        return batch;
    }
}
