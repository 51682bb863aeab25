package dev.detsim.benchmarks.price;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * JVMs that all run at once and take turns at the same work, each for a moment: what disturbs the machine disturbs
 * neighbours alike, and none has to warm up twice.
 */
final class Turns implements AutoCloseable {
    /** What a JVM prints after each turn. */
    private static final String END = "end of turn";
    private final List<Side> sides;
    private final List<Process> jvms = new ArrayList<>();

    /** What a JVM does for an order. */
    interface Turn {
        void take(long order) throws Exception;
    }

    private Turns(List<Side> sides) {
        this.sides = sides;
    }

    /** Starts a JVM for each side; its main class does a turn for each line that it reads. */
    static Turns begin(List<Side> sides, Class<?> main, String... arguments) throws IOException {
        return begin(sides, sides.stream().map(side -> side.command(main, arguments)).toList());
    }

    /** Starts one command for each side. A command that is no JVM must read and print the lines that {@link #answer} does. */
    static Turns begin(List<Side> sides, List<List<String>> commands) throws IOException {
        Turns turns = new Turns(sides);
        for (List<String> command : commands) {
            turns.jvms.add(new ProcessBuilder(command).redirectErrorStream(true).start());
        }
        return turns;
    }

    /** So many turns of each side, in alternation; the order is the line that the main class reads. */
    Pairs take(int rounds, long order) throws IOException, InterruptedException {
        return Pairs.of(rounds, sides, side -> turn(jvms.get(side), order));
    }

    /** Runs one turn of all sides at the same time, and returns what each has measured. */
    List<Measured> together(long order) throws IOException {
        return together(Collections.nCopies(jvms.size(), order));
    }

    /** Runs one turn of all sides at the same time, each with its own order. */
    List<Measured> together(List<Long> orders) throws IOException {
        long begin = System.nanoTime();
        for (int side = 0; side < jvms.size(); side++) {
            tell(jvms.get(side), orders.get(side));
        }
        List<Measured> results = new ArrayList<>();
        for (Process jvm : jvms) {
            List<String> lines = answerOf(jvm);
            results.add(Measured.of((System.nanoTime() - begin) / 1e9, lines));
        }
        return results;
    }

    /** Pins each JVM to a core of its own. The next round gives each one the next core. */
    void pin(int round) throws IOException, InterruptedException {
        for (int i = 0; i < jvms.size(); i++) {
            String core = Integer.toString((i + round) % jvms.size());
            // This fails if a thread of the JVM ends meanwhile, so it has several attempts.
            for (int attempt = 1; !taskset(core, jvms.get(i)); attempt++) {
                if (attempt == 10) {
                    throw new IOException("taskset cannot pin a JVM to core [" + core + "]: expected cores 0 and 1");
                }
            }
        }
    }

    private static boolean taskset(String core, Process jvm) throws IOException, InterruptedException {
        return new ProcessBuilder("taskset", "-a", "-p", "-c", core, Long.toString(jvm.pid())).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor() == 0;
    }

    private static Measured turn(Process jvm, long order) throws IOException {
        long begin = System.nanoTime();
        tell(jvm, order);
        List<String> lines = answerOf(jvm);
        return Measured.of((System.nanoTime() - begin) / 1e9, lines);
    }

    private static void tell(Process jvm, long order) throws IOException {
        Writer orders = jvm.outputWriter();
        orders.write(order + "\n");
        orders.flush();
    }

    private static List<String> answerOf(Process jvm) throws IOException {
        List<String> lines = new ArrayList<>();
        BufferedReader answers = jvm.inputReader();
        for (String line = answers.readLine(); !END.equals(line); line = answers.readLine()) {
            if (line == null) {
                throw new IllegalStateException("a JVM ended before its turn did: " + String.join("\n", lines));
            }
            lines.add(line);
        }
        return lines;
    }

    /** Called in the JVM that is measured: does a turn for each order that it reads. */
    static void answer(Turn turn) throws Exception {
        BufferedReader orders = new BufferedReader(new InputStreamReader(System.in));
        for (String order = orders.readLine(); order != null; order = orders.readLine()) {
            turn.take(Long.parseLong(order));
            System.out.println(END);
        }
    }

    @Override
    public void close() {
        jvms.forEach(Process::destroyForcibly);
    }
}
