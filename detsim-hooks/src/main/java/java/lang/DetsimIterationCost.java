package java.lang;

/**
 * Estimates the real duration of the iterations of one thread's polling loop. Counting all work would slow the loop down, so it samples
 * single iterations. The cheaper of the last two samples sets the price, because an overestimate could make a timeout expire.
 */
public final class DetsimIterationCost {
    /** Iterations between two samples, after an expensive and after a cheap one. They are prime, so that samples do not follow a batch size. */
    private static final int SHORT_INTERVAL = 13;
    private static final int LONG_INTERVAL = 4_093;
    /** Iterations below this many nanoseconds get no price of their own. */
    private static final int CHEAP_NANOS = 256;
    /** The price of an iteration in a shared library. Its work depends on caches that outlive a run, and so cannot be counted. */
    private static final int SHARED_ITERATION_NANOS = 5_000;
    /** A loop in a shared library polls once this many iterations in a row have each read the clock. */
    private static final int SHARED_ITERATIONS = 100;

    /** The work of the sampled iteration so far, in nanoseconds. */
    long work;
    /** The loop of a shared library that has been repeated since the last clock read, or 0. */
    int sharedLoop;

    private int previousSharedLoop;
    private int sharedIterations;
    private boolean isEnabled;
    private boolean isSampling;
    private boolean isRegistered;
    private int loop;
    private int untilSample;
    private long lastSample;
    private long price;
    private long unpaid;

    DetsimIterationCost() {
    }

    /** Starts to measure the next loop that repeats, or discards the measurement. */
    public void enable(boolean isOn) {
        if (isEnabled && !isOn) {
            reset();
        }
        isEnabled = isOn;
    }

    /** Must be called when the thread's step begins and ends, so that a waiting thread does not slow down the hooks of others. */
    public void running(boolean isRunning) {
        if (isRegistered != (isRunning && isSampling)) {
            isRegistered = !isRegistered;
            DetsimPollingLoops.listen(isRegistered);
        }
    }

    /** Returns the nanoseconds of the iterations since the last call. */
    public long take() {
        long nanos = unpaid;
        unpaid = 0;
        return nanos;
    }

    /** Counts a clock read, and returns whether it stands for an iteration of a polling loop in a shared library. */
    public boolean readsClock() {
        boolean isSameLoop = sharedLoop != 0 && sharedLoop == previousSharedLoop;
        sharedIterations = isSameLoop ? Math.min(sharedIterations + 1, SHARED_ITERATIONS) : 0;
        previousSharedLoop = sharedLoop;
        sharedLoop = 0;
        unpaid += sharedIterations == SHARED_ITERATIONS ? SHARED_ITERATION_NANOS : 0;
        return sharedIterations == SHARED_ITERATIONS;
    }

    /** Notes the end of a loop in a shared library, and returns whether it was polling. */
    boolean leavesShared(int left) {
        boolean wasPolling = previousSharedLoop == left && sharedIterations == SHARED_ITERATIONS;
        sharedLoop = sharedLoop == left ? 0 : sharedLoop;
        previousSharedLoop = previousSharedLoop == left ? 0 : previousSharedLoop;
        return wasPolling;
    }

    void repeats(int repeated) {
        if (!isEnabled || (loop != 0 && loop != repeated)) {
            return;
        }
        loop = repeated;
        if (isSampling) {
            long sample = work < CHEAP_NANOS ? 0 : work;
            price = Math.min(sample, lastSample);
            lastSample = sample;
            untilSample = sample == 0 ? LONG_INTERVAL : SHORT_INTERVAL;
        }
        unpaid += price;
        work = 0;
        isSampling = --untilSample <= 0;
        running(true);
    }

    void leaves(int left) {
        if (loop == left) {
            reset();
        }
    }

    private void reset() {
        loop = 0;
        untilSample = 0;
        lastSample = 0;
        price = 0;
        unpaid = 0;
        isSampling = false;
        running(false);
    }
}
