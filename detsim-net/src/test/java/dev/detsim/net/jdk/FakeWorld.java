package dev.detsim.net.jdk;

import dev.detsim.Node;
import dev.detsim.core.driver.DiskStateLog;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.PublishedPorts;
import dev.detsim.core.driver.WaitQueue;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.random.Draws;
import dev.detsim.core.time.EventQueue;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Point;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A world with one thread, the test's: whenever it waits, the loop runs inside of {@code await} until it is woken. What other
 * threads would do is said beforehand with {@link #in}.
 */
public final class FakeWorld implements DriverContext {
    private final EventQueue timers = new EventQueue();
    private final List<Host> hosts = new ArrayList<>();
    private long now;
    private Owner process;

    /** What {@code count} and {@code effective} have summed up. */
    public final Map<String, Long> counters = new TreeMap<>();
    /** The hash of what was folded. */
    public long hash;
    /** How many scheduling points were passed. */
    public int points;

    private record Process(Host host, int incarnation) implements Owner {
        @Override
        public boolean alive() {
            return true;
        }
    }

    /** A world with {@code count} hosts n0, n1, … at 10.0.0.1, 10.0.0.2, …; the test runs on n0. */
    public FakeWorld(int count) throws UnknownHostException {
        for (int i = 0; i < count; i++) {
            String name = "n" + i;
            hosts.add(new Host(i, name, InetAddress.getByAddress(name, new byte[] {10, 0, 0, (byte) (i + 1)})));
        }
        on(0);
    }

    /** From now on the calling process is a new one on host {@code number}. */
    public Owner on(int number) {
        process = new Process(hosts.get(number), 1);
        return process;
    }

    /** Goes back to a process. */
    public void as(Owner owner) {
        process = owner;
    }

    /** Has something happen in {@code millis} milliseconds. */
    public void in(long millis, Step step) {
        after(millis * 1_000_000, () -> {
            try {
                step.run();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        });
    }

    /** Something that another thread does. */
    public interface Step {
        void run() throws Exception;
    }

    /** Lets time pass. */
    public void pass(long millis) {
        newWaitQueue().await(millis * 1_000_000, false);
    }

    /** Virtual milliseconds since the start. */
    public long millis() {
        return now / 1_000_000;
    }

    @Override
    public RunPlan plan() {
        return RunPlan.of(1);
    }

    @Override
    public DiskStateLog diskStates() {
        return new DiskStateLog(RunOptions.of(0), () -> true);
    }

    @Override
    public long now() {
        return now;
    }

    @Override
    public void showTime(long time) {
        // nobody looks
    }

    @Override
    public long wallClock() {
        return now;
    }

    @Override
    public TimerEntry after(long delay, Runnable action) {
        return TimerEntry.in(timers, now + delay, action);
    }

    @Override
    public Draws draws(String purpose) {
        return new Draws(11, purpose);
    }

    @Override
    public void fold(Kind kind, long value) {
        hash = Draws.mix(hash ^ value);
    }

    @Override
    public void fold(Kind kind, byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            fold(kind, bytes[i]);
        }
    }

    @Override
    public Owner process() {
        return process;
    }

    @Override
    public List<Host> hosts() {
        return hosts;
    }

    @Override
    public PublishedPorts publishedPorts() {
        return new PublishedPorts();
    }

    @Override
    public Host hostNamed(String name) {
        return hosts.stream().filter(host -> host.name().equals(name)).findFirst().orElse(null);
    }

    @Override
    public Host hostAt(InetAddress address) {
        return hosts.stream().filter(host -> host.address().equals(address)).findFirst().orElse(null);
    }

    @Override
    public Host hostOf(Node node) {
        Host host = hostNamed(node.name());
        if (host == null) {
            throw new IllegalArgumentException("node [" + node.name() + "] belongs to another world");
        }
        return host;
    }

    @Override
    public <T> T ask(String what, Supplier<T> question) {
        return question.get();
    }

    @Override
    public void moved() {
        // Nobody loops.
    }

    @Override
    public void point(Point at) {
        points++;
    }

    @Override
    public void work(LongSupplier nanos) {
        throw new UnsupportedOperationException("the network has timers");
    }

    @Override
    public WaitQueue newWaitQueue() {
        return new Queue();
    }

    @Override
    public void effective(String fault) {
        count(fault, 1);
    }

    @Override
    public LongConsumer counter(String name) {
        return delta -> count(name, delta);
    }

    @Override
    public void count(String counter, long delta) {
        counters.merge(counter, delta, Long::sum);
    }

    @Override
    public boolean isRecording() {
        return false;
    }

    @Override
    public void emit(Kind kind, int host, Supplier<Payload> detail) {
        emit(kind, detail);
    }

    @Override
    public void packet(int from, int to, long arrival, Supplier<Payload> detail) {
        emit(Kind.PACKET, detail);
    }

    @Override
    public void emit(Kind kind, Supplier<Payload> detail) {
        detail.get();
    }

    private final class Queue implements WaitQueue {
        private boolean signalled;

        @Override
        public boolean await(long nanos, boolean interruptible) {
            signalled = false;
            long deadline = nanos == Long.MAX_VALUE ? nanos : now + nanos;
            while (!signalled && timers.size() > 0 && timers.next() <= deadline) {
                now = Math.max(now, timers.next());
                timers.runNext();
            }
            if (!signalled && deadline == Long.MAX_VALUE) {
                throw new AssertionError("deadlock at " + now);
            }
            now = signalled ? now : deadline;
            return signalled;
        }

        @Override
        public void signalAll() {
            signalled = true;
        }
    }
}
