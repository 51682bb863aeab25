package dev.detsim.samples.raft.simulation;

import com.sun.management.ThreadMXBean;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.stream.LongStream;

/** Prints the mean steps and allocated kilobytes of a seed, for the Raft sample and for a TCP echo. */
final class CostMain {
    private static final int SEEDS = 6;
    private static final int TRIPS = 10_000;

    private CostMain() {
    }

    public static void main(String[] arguments) {
        measure("raft", sim -> new RaftSimulationTest().keepsPromises(sim));
        measure("echo", CostMain::echo);
    }

    /** Only the second round counts, because the first one loads classes. */
    private static void measure(String name, SimBody body) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        steps(body);
        long before = threads.getTotalThreadAllocatedBytes();
        long steps = steps(body);
        System.out.println(name + " steps " + steps / SEEDS);
        System.out.println(name + " kilobytes " + (threads.getTotalThreadAllocatedBytes() - before) / 1_000 / SEEDS);
    }

    private static long steps(SimBody body) {
        return LongStream.range(0, SEEDS).map(seed -> Simulator.seed(seed).run(body).steps()).sum();
    }

    @SuppressWarnings("AddressSelection") // a node has one address
    private static void echo(Sim sim) throws Exception {
        sim.node("server").main(() -> {
            try (var listener = new ServerSocket(7000); var socket = listener.accept()) {
                socket.getInputStream().transferTo(socket.getOutputStream());
            }
        }).start();
        Thread.sleep(1_000);
        try (var socket = new Socket("server", 7000)) {
            socket.setTcpNoDelay(true);
            byte[] message = new byte[16];
            for (int trip = 0; trip < TRIPS; trip++) {
                socket.getOutputStream().write(message);
                socket.getInputStream().readNBytes(message, 0, message.length);
            }
        }
    }
}
