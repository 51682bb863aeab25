package dev.detsim;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A simulated world: machines, their network and disks, one clock, and the faults that strike them. A test takes it as its
 * argument:
 *
 * <pre>{@code
 * class FirstTest {
 *     @Simulation(seeds = 100)
 *     void answersAgainAfterAKill(Sim sim) throws Exception {
 *         Node server = sim.node("server").main(FirstTest::serve).start();
 *         Thread.sleep(300_000); // of virtual time
 *         server.kill();
 *         server.restart();
 *         sim.eventually("an answer", Duration.ofSeconds(5), () -> ask() == 42);
 *     }
 *
 *     static void serve() throws IOException {
 *         try (var socket = new ServerSocket(7000)) {
 *             while (true) {
 *                 try (var client = socket.accept()) {
 *                     client.getOutputStream().write(42);
 *                 }
 *             }
 *         }
 *     }
 *
 *     static int ask() {
 *         try (var socket = new Socket("server", 7000)) {
 *             return socket.getInputStream().read();
 *         } catch (IOException notYet) {
 *             return -1;
 *         }
 *     }
 * }
 * }</pre>
 *
 * <p>The annotation is in {@code dev.detsim.junit}. The test runs with the seeds 0 to 99, and a seed decides everything that could
 * differ from run to run: which thread goes on, how long a packet takes, each random number. If one fails, the report has the
 * command that runs it again, step by step the same. Time is virtual: the five minutes above take none.
 *
 * <p>The code under test is ordinary Java, with threads, locks, sockets and files. The body of the test runs in the world, too, on a
 * node of its own, named {@code test}.
 *
 * <p>What to read next:
 * <ul>
 * <li>{@link #faults} and {@link Faults#swarm}: the seed chooses the faults: kills, losses of power, partitions, slow disks, …
 * <li>{@link #always} and {@link #eventually}: what must be true after each step, and what must become true
 * <li>{@link Node}: kill, pause and restart a process by hand; its disk, its clock, its properties
 * <li>{@link Network}: cut, slow and lossy links between some nodes
 * <li>{@link Simulator}: the same without JUnit
 * </ul>
 */
public interface Sim {
    /** The seed that decides everything in this world. */
    long seed();

    /** Virtual time since the start of the world. */
    Duration now();

    /** The step that is being executed. */
    long step();

    /** Makes a node with the next free address; {@code name} must not be taken. It is a host name: who looks it up may write it small. */
    Node node(String name);

    /** Makes a node with an address of one's own; neither name nor address may be taken. */
    Node node(String name, String address);

    /** Makes nodes {@code prefix1} to {@code prefixN}. */
    List<Node> nodes(String prefix, int count);

    /** Does what {@link Node#command} does, for the test method itself and for each node that has no answer of its own to this program. */
    void command(String name, Command answer);

    /** The network between the nodes. */
    Network network();

    /**
     * Starts the nemesis: faults are drawn from the seed and strike {@code targets} until {@link #heal}. With several targets, links are
     * cut and slow between targets only: to cut a server off from its clients, name the clients too. A single target is cut off from all other nodes.
     */
    void faults(Faults faults, List<Node> targets);

    /** Does the same, and also injects faults that the test defines. They have the pace of {@code faults}. */
    void faults(Faults faults, List<Node> targets, CustomFault... custom);

    /**
     * Ends the faults that are drawn, and all of the network: nodes that the nemesis killed start again, and paused ones go on. What the
     * test killed by hand stays dead, and a disk that it broke stays broken. If a random fault has delayed all packets to or from a node,
     * this method waits until they have arrived. It also waits for the end of each {@link CustomFault}, and throws an {@link AssertionError} if
     * that takes five minutes, or half of the time that the test has left.
     */
    void heal();

    /**
     * {@code holds} must be true after every step, including the body's last one. It must not block. The world fails at the step where it
     * is false. It sees the static fields of the test's process; read those of a node with {@link Node#peek}.
     */
    void always(String invariant, BooleanSupplier holds);

    /** {@code holds} must be true whenever {@code every} steps have passed, and when the body ends. It must not block. */
    void always(String invariant, int every, BooleanSupplier holds);

    /**
     * Waits in virtual time until {@code holds} is true; fails if it is not after {@code within}. An {@link AssertionError} that it throws
     * means not yet.
     */
    void eventually(String goal, Duration within, BooleanSupplier holds) throws InterruptedException;

    /** Does the same for a condition that can throw a checked exception, which also means not yet. */
    default void eventually(String goal, Duration within, Condition holds) throws InterruptedException {
        eventually(goal, within, (BooleanSupplier) holds);
    }

    /**
     * Runs one operation of the workload, which the test could as well leave out:
     *
     * <pre>{@code
     * for (int i = 0; i < 40; i++) {
     *     var order = "order " + i;
     *     sim.operation(order, () -> shop.buy(order));
     * }
     * }</pre>
     *
     * <p>All run. Only when a seed has failed, it is run again with fewer and fewer of them, as with fewer faults, and the report names those that the
     * failure takes. Operations of the same name are left out together.
     *
     * @return whether it ran
     * @throws Exception what it throws
     */
    boolean operation(String name, Node.Main what) throws Exception;

    /**
     * Runs {@code episode} this many times, so that a cluster that is slow to start is tried many times in one run:
     *
     * <pre>{@code
     * sim.episodes(10, number -> {
     *     sim.faults(Faults.swarm(), servers);
     *     var orders = placeOrders("episode-" + number);
     *     sim.heal();
     *     verify(orders);
     * });
     * }</pre>
     *
     * <p>Each episode has its own fault kinds, delays and random numbers, and ends with {@link #heal}. A failure names its episode. Shrinking
     * skips earlier episodes, so an episode must not rely on them.
     *
     * @throws Exception what an episode throws
     */
    void episodes(int count, Episode episode) throws Exception;

    /**
     * Allows threads to end by an uncaught exception of this type or a subtype, on any node. Any other exception that reaches
     * the end of a thread, and for which the program has set no handler, fails the run, which ends there.
     */
    void allowUncaught(Class<? extends Throwable> type);

    /**
     * Fails the run as soon as a node, or the test, logs or prints a message that contains {@code text}. The text of a logged exception counts too.
     *
     * @throws IllegalArgumentException if the text is blank
     */
    void neverLogs(String text);

    /**
     * Adds to a counter of this run, which the summary of a sweep shows as least, median and total. No such counter affects a verdict. If
     * detsim uses the name itself, as it does {@code connections}, the counter is called {@code test's connections}.
     */
    void count(String counter, long delta);

    /**
     * Closes {@code resource} after this world has ended, whether it passed, failed or got stuck. Use it for real resources: when a run
     * fails, its threads are killed and their {@code finally} blocks do not run. Resources are closed in reverse order, outside the
     * simulation, so they must not use it. An exception from {@code close} fails a run that has passed.
     */
    void onEnd(AutoCloseable resource);

    /** Returns the view of this world for modules that drive real software. */
    Integration integration();
}
