package dev.detsim.core.vm;

import dev.detsim.core.time.TimerEntry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import jdk.internal.misc.Unsafe;

/**
 * One baton, so one order. A thread that parks under native frames (in a class initialiser, say) cannot leave its carrier:
 * the carrier keeps its stack and passes the baton to a spare one, which goes on with the same loop. When the thread may go
 * on, "give the baton back" is an ordinary ready entry.
 */
public final class Baton {
    private static final Unsafe U = Unsafe.getUnsafe();
    private final Stepper stepper;
    private final Threads threads;
    private String name = "";
    private Consumer<DetsimCarrier> loop;
    private final ArrayDeque<DetsimCarrier> spares = new ArrayDeque<>();
    private volatile DetsimCarrier holder;
    private volatile boolean over;
    private final List<DetsimCarrier> carriers = new ArrayList<>();

    Baton(Stepper stepper, Threads threads) {
        this.stepper = stepper;
        this.threads = threads;
    }

    /** The carrier that runs at the moment. */
    public DetsimCarrier holder() {
        return holder;
    }

    /** Starts the first carrier: whichever has the baton runs {@code loop}. */
    void start(String carriers, Consumer<DetsimCarrier> loop) {
        name = carriers;
        this.loop = loop;
        give(newCarrier());
    }

    private DetsimCarrier newCarrier() {
        return newCarrier(0, this::runCarrier);
    }

    /** A carrier that runs {@code body}, which is to wait for the baton; {@code stackSize} is 0 for that of any thread. */
    DetsimCarrier newCarrier(long stackSize, Runnable body) {
        DetsimCarrier made = PooledCarrier.begin(threads.world(), name + "-" + carriers.size(), stackSize, body);
        carriers.add(made);
        return made;
    }

    private void runCarrier() {
        if (await(DetsimCarrier.current())) {
            loop.accept(DetsimCarrier.current());
        }
    }

    /**
     * Gives the baton to a new carrier, because its holder is blocked between two steps. Called from outside the world. If the old holder
     * gets further, it does so outside the world, and must call {@link #awaitEnd}.
     */
    public void replaceHolder() {
        holder.inside = null;
        give(newCarrier());
    }

    /** Waits until the loop has ended. */
    public void awaitEnd(DetsimCarrier me) {
        await(me);
    }

    /** The loop has ended on one carrier: the others end too. */
    public void end() {
        over = true;
        carriers.forEach(carrier -> U.unpark(carrier)); // no method reference: that is looked up by reflection
    }

    void give(DetsimCarrier to) {
        holder = to;
        U.unpark(to);
    }

    /** Waits for the baton; false if the world is over. */
    boolean await(DetsimCarrier me) {
        while (holder != me && !over) {
            U.park(false, 0L);
        }
        return !over;
    }

    /** Parks the thread that is mounted on {@code me}; {@code nanos} is 0 for no limit. */
    public void park(DetsimCarrier me, long nanos) {
        SimThread t = (SimThread) me.current;
        t.parkedOn = me;
        TimerEntry timer = nanos > 0 ? stepper.clock.after(nanos, () -> unpark(t)) : null;
        stepper.deadlocks.left(t);
        DetsimNativeCalls.pause(me);
        me.current = null;
        me.inside = null;
        DetsimVirtualThreads.get().handOver(t);
        give(spares.isEmpty() ? newCarrier() : spares.pop());
        awaitReturn(me);
        DetsimVirtualThreads.get().announce(t);
        me.current = t;
        me.inside = threads.world();
        DetsimNativeCalls.resume(me);
        if (timer != null) {
            timer.cancel();
        }
    }

    /** A thread that is still parked when its world is over stays: the world has reported that it could not be stopped. */
    private void awaitReturn(DetsimCarrier me) {
        await(me);
        while (holder != me) {
            U.park(false, 0L);
        }
    }

    /** The thread may go on; false if it is not parked on a carrier. */
    boolean unpark(SimThread t) {
        if (t.parkedOn == null) {
            return false;
        }
        t.pinnedOn = t.parkedOn;
        t.parkedOn = null;
        stepper.ready(t);
        return true;
    }

    /** The thread that is parked on this carrier may go on; false if there is none. */
    public boolean unpark(DetsimCarrier carrier) {
        for (SimThread t : threads.list()) {
            if (t.parkedOn == carrier) {
                return unpark(t);
            }
        }
        return false;
    }

    /** Passes the baton to the carrier that a ready thread is pinned on, and waits as a spare. */
    void resume(DetsimCarrier me, SimThread t) {
        DetsimCarrier to = t.pinnedOn;
        t.pinnedOn = null;
        spares.push(me);
        DetsimVirtualThreads.get().handOver(t);
        give(to);
        await(me);
    }
}
