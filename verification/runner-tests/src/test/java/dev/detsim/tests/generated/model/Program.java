package dev.detsim.tests.generated.model;

import java.util.List;
import java.util.StringJoiner;

/** A generated program. Its first thread starts the others. */
@SuppressWarnings("InlineFormatString") // The templates are longer than the code that fills them in.
public final class Program {
    /** The threads log to stream builders, because a scheduling point at a log call would hide a missing one next to it. */
    private static final String CLASS = """
            import static java.util.concurrent.TimeUnit.MILLISECONDS;
            import java.util.concurrent.*; import java.util.concurrent.atomic.*; import java.util.concurrent.locks.*;
            import java.util.function.*; import java.util.stream.*;
            public class %s implements Runnable, Supplier<String>, BooleanSupplier {
              volatile int x, y;
              final AtomicInteger atomic = new AtomicInteger();
              %s
            %s
              public void run() { t1.start(); }
              public String get() { return %s + x + y; }
              public boolean getAsBoolean() { return %s; }
              static int code(Exception e) { return e instanceof InterruptedException ? 9 : 8; }
              static int orZero(Integer item) { return item == null ? 0 : item; }
              static String text(Thread thread, IntStream.Builder log) {
                String text = "";
                for (int result : log.build().toArray()) text += result;
                return text + (thread.getState() == Thread.State.TERMINATED ? ".|" : "|");
              }
            }
            """;
    private static final String THREAD = """
              final IntStream.Builder log%1$d = IntStream.builder();
              final Thread t%1$d = Thread.%2$s.unstarted(new Runnable() { public void run() { run%1$d(log%1$d, 0); } });
              void run%1$d(IntStream.Builder log, int r) { %3$s}
            """;

    private final String name;
    private final Synchronizer synchronizer;
    private final List<Code> threads;
    private final boolean isVirtual;

    Program(String name, Synchronizer synchronizer, List<Code> threads, boolean isVirtual) {
        this.name = name;
        this.synchronizer = synchronizer;
        this.threads = threads;
        this.isVirtual = isVirtual;
    }

    /** Returns the name of its class. */
    public String name() {
        return name;
    }

    /** Returns a class in which {@code run} starts the program, {@code get} returns the outcome, and {@code getAsBoolean} tests its lock. */
    public String source() {
        var declarations = new StringBuilder();
        var outcome = new StringJoiner(" + ");
        for (int i = 1; i <= threads(); i++) {
            declarations.append(THREAD.formatted(i, isVirtual ? "ofVirtual()" : "ofPlatform().daemon()",
                    threads.get(i - 1).source()));
            outcome.add("text(t%d, log%d)".formatted(i, i));
        }
        return CLASS.formatted(name, synchronizer.fields(), declarations, outcome, synchronizer.isLocked());
    }

    /** Returns whether it uses a lock from {@code java.util.concurrent.locks}. */
    public boolean hasLock() {
        return !synchronizer.isLocked().equals("false");
    }

    int threads() {
        return threads.size();
    }

    List<List<Step>> steps() {
        return threads.stream().map(code -> code.then(Code.statement("", s -> s.set(Slot.ENDED, 1))).steps()).toList();
    }
}
