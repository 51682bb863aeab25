package dev.detsim.fs;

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
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Point;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** A world that only notes what a driver asks of it; the test says which process is running. */
final class FakeWorld implements DriverContext {
    final List<String> log = new ArrayList<>();
    final Map<String, Long> counters = new TreeMap<>();
    final List<Long> folded = new ArrayList<>();
    final List<String> events = new ArrayList<>();
    long worked;
    Runnable atPoint = () -> {};
    Runnable whileWaiting = () -> {};
    Owner running = new Process(1, 1);

    /** A process of the host with this number. */
    record Process(int hostNumber, int incarnation) implements Owner {
        @Override
        public Host host() {
            return new Host(hostNumber, "h" + hostNumber, InetAddress.getLoopbackAddress());
        }

        @Override
        public boolean alive() {
            return true;
        }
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
        return 0;
    }

    @Override
    public void showTime(long time) {
        // nobody looks
    }

    @Override
    public long wallClock() {
        return 1_000_000_000_000_000_000L + log.size();
    }

    @Override
    public TimerEntry after(long delay, Runnable action) {
        throw new UnsupportedOperationException("disks have no timers");
    }

    @Override
    public Draws draws(String purpose) {
        return new Draws(1, purpose);
    }

    @Override
    public void fold(Kind kind, long value) {
        folded.add(value);
    }

    @Override
    public void fold(Kind kind, byte[] bytes, int from, int length) {
        for (int i = from; i < from + length; i++) {
            folded.add((long) bytes[i]);
        }
    }

    @Override
    public Owner process() {
        return running;
    }

    @Override
    public List<Host> hosts() {
        return List.of();
    }

    @Override
    public PublishedPorts publishedPorts() {
        return new PublishedPorts();
    }

    @Override
    public Host hostNamed(String name) {
        throw new UnsupportedOperationException("disks know no other host");
    }

    @Override
    public Host hostAt(InetAddress address) {
        throw new UnsupportedOperationException("disks know no other host");
    }

    @Override
    public Host hostOf(Node node) {
        return hostNamed(node.name());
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
        log.add("point");
        atPoint.run();
    }

    @Override
    public void work(LongSupplier nanos) {
        worked += nanos.getAsLong();
    }

    @Override
    public WaitQueue newWaitQueue() {
        return new WaitQueue() {
            @Override
            public boolean await(long nanos, boolean interruptible) {
                log.add("wait " + nanos);
                whileWaiting.run();
                return true;
            }

            @Override
            public void signalAll() {
                log.add("signal");
            }
        };
    }

    @Override
    public void effective(String fault) {
        log.add("effective " + fault);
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
        events.add(detail.get().text());
    }
}
