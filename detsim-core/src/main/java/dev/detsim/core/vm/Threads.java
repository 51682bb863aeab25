package dev.detsim.core.vm;

import dev.detsim.core.process.Numbers;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.random.Draws;
import dev.detsim.core.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The live threads of a world, in the order in which they were made, and how new ones come to be. */
public final class Threads {
    /** The monitors of the class loaders that these threads have created. */
    public final LoadingLocks loadingLocks = new LoadingLocks(this);
    private DetsimWorld world;
    /** The source of all that the seed decides, except the schedule. */
    public final Seed seed;
    /** The numbers of all processes that there were. */
    private final List<Numbers> numbers = new ArrayList<>();
    /** Who was found to own the monitor for which a thread waited last: many threads mostly wait for one. */
    public @Nullable SimThread lastOwner;
    private @Nullable SimThread head;
    private @Nullable SimThread tail;
    private int next;
    /** The number of the latest episode, or 0, and the number of threads that each node has started since it began. */
    private int episode;
    private final Map<String, Integer> startedInEpisode = new TreeMap<>();
    /** Whether the virtual thread that is being made is the vehicle of a platform thread. */
    private boolean launching;

    /** No threads yet. */
    public Threads(long key) {
        seed = new Seed(key);
    }

    /** Sets the world that the JVM knows these threads by. Call once, before the first thread is created. */
    public void attachTo(DetsimWorld world) {
        this.world = world;
    }

    /** Their world, as the JVM sees it. */
    public DetsimWorld world() {
        return world;
    }

    /** The thread that is mounted on the calling carrier, or null in the loop, and outside of the world. */
    public @Nullable SimThread running() {
        DetsimCarrier c = DetsimCarrier.current();
        return c == null || c.home != world ? null : (SimThread) c.current;
    }

    /** Throws unless the caller is a thread of this world, or its loop; {@code what} names the object that the caller used. */
    public void checkInside(String what) {
        DetsimCarrier c = DetsimCarrier.current();
        if (c == null || c.home != world) {
            throw new IllegalStateException(what + " was used outside its simulation: use it in the test method, or"
                    + " in threads that the test method starts");
        }
        if (c.current != null && c.inside != null) {
            c.current.stack.checkLate();
        }
    }

    /** The numbers of a new process, the {@code run}-th of a node. */
    public Numbers numbersOf(String node, int run) {
        Numbers made = new Numbers(seed, node, run);
        numbers.add(made);
        return made;
    }

    /** Returns the latest stack overflow of a thread of this world. */
    public Optional<StackOverflowError> overflow() {
        return Optional.ofNullable(world).map(attached -> attached.overflow);
    }

    /** How many there were so far. */
    public int made() {
        return next;
    }

    /** Whether the VM knows a thread of this world, alive or not, by this id. */
    public boolean isIdOfThread(long id) {
        return numbers.stream().anyMatch(n -> n.isIdOfThread(id));
    }

    /** The continuation of a new virtual thread of {@code process}, which runs on so many processors. */
    public SimThread adopt(Thread vehicle, Runnable target, SimProcess process, int processors) {
        int number = process.numbers().nextThread();
        SimThread t = new SimThread(this, vehicle, target,
                new SimThread.Identity(next++, process, number, process.numbers().keyOf(number)));
        t.dead = !process.alive();
        if (episode > 0) {
            String node = process.host().name();
            t.restartRandomStreams(
                    episodeKey("new thread " + startedInEpisode.merge(node, 1, Integer::sum) + " of " + node));
        }
        if (!launching) {
            t.state.runsOn(CarrierPool.of(process, processors));
        }
        link(t);
        return t;
    }

    /** Gives the live threads, and those that start from now on, random streams that do not depend on earlier episodes. */
    public void startEpisode(int number) {
        episode = number;
        startedInEpisode.clear();
        forEach(t -> t.restartRandomStreams(episodeKey("thread " + t.state.id())));
    }

    private Seed episodeKey(String thread) {
        return seed.derive(key -> Draws.key(key, thread + " in episode " + episode));
    }

    /** Makes the vehicle of a platform thread and starts it. */
    public SimThread launch(Thread facade) {
        Body body = new Body(facade);
        launching = true;
        SimThread t = (SimThread) DetsimVirtualThreads.get().create(world, facade.getName(), body);
        launching = false;
        body.thread = t;
        DetsimThreads.bind(facade, t);
        long stackSize = DetsimThreads.stackSizeOf(facade);
        t.stackSize = stackSize > PooledCarrier.STACK ? stackSize : 0;
        t.stack.size = Math.max(stackSize, PooledCarrier.STACK);
        t.process.platformThreads().start();
        if (!facade.isDaemon()) {
            t.process.userStarted();
        }
        t.vehicle().start();
        return t;
    }

    /** The body of a vehicle. */
    private static final class Body implements Runnable {
        static {
            DetsimStackHooks.vehicle = Body.class.getName();
        }

        private final Thread facade;
        private SimThread thread;

        Body(Thread facade) {
            this.facade = facade;
        }

        @Override
        public void run() {
            try {
                Stepper.mayStop(thread);
                facade.run();
            } catch (Throwable e) {
                DetsimThreads.uncaught(thread, e);
            } finally {
                DetsimThreads.end(thread);
            }
        }
    }

    private void link(SimThread t) {
        t.linked = true;
        t.previous = tail;
        if (tail == null) {
            head = t;
        } else {
            tail.next = t;
        }
        tail = t;
        world.liveThreads++;
    }

    /** Takes a thread out of the list; true if it was in it. */
    public boolean unlink(SimThread t) {
        if (!t.linked) {
            return false;
        }
        t.linked = false;
        world.liveThreads--;
        if (t.previous == null) {
            head = t.next;
        } else {
            t.previous.next = t.next;
        }
        if (t.next == null) {
            tail = t.previous;
        } else {
            t.next.previous = t.previous;
        }
        t.previous = null;
        t.next = null;
        return true;
    }

    /** Drops the references to threads that have ended. */
    void forgetEnded() {
        lastOwner = null;
        loadingLocks.forgetEnded();
    }

    /** How many threads are alive. */
    public int live() {
        return world == null ? 0 : world.liveThreads;
    }

    /** The live threads now. */
    public List<SimThread> list() {
        List<SimThread> all = new ArrayList<>(live());
        forEach(all::add);
        return all;
    }

    /** The live thread with this number, or null. */
    public @Nullable SimThread numbered(long number) {
        SimThread t = head;
        while (t != null && t.number != number) {
            t = t.next;
        }
        return t;
    }

    /** The live platform threads of a process. */
    public static List<Thread> platformThreadsOf(SimProcess process) {
        List<Thread> live = new ArrayList<>();
        forEachOf(process, t -> {
            if (t.facade() != null) {
                live.add(t.facade());
            }
        });
        return live;
    }

    /** Visits the live threads of a process; the visitor must not end any. */
    static void forEachOf(SimProcess process, Consumer<SimThread> visitor) {
        process.state().forEach(t -> visitor.accept(SimThread.of(t)));
    }

    /** Visits the live threads; the visitor must not end any. */
    public void forEach(Consumer<SimThread> visitor) {
        for (SimThread t = head; t != null; t = t.next) {
            visitor.accept(t);
        }
    }
}
