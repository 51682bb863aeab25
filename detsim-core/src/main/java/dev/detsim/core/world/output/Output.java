package dev.detsim.core.world.output;

import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.Printing.When;
import dev.detsim.core.secret.MaskedOutput;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Printed;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.diagnostics.RunLog;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The output of the nodes. It is folded into the trace and passed in real mode to the real stream, whose lock all
 * worlds share, or kept until the end of the run. Dead threads print nothing.
 */
public final class Output {
    private final Threads threads;
    private final RunLog log;
    /** Notes the secrets that the processes have set so far. */
    private final Runnable learnSecrets;
    private final List<PrintStream> made = new ArrayList<>();
    private final LinePrefix outPrefix = new LinePrefix();
    private final LinePrefix errPrefix = new LinePrefix();
    private final KeptOutput kept;
    private final boolean isShownAtOnce;
    /** Masks what is shown at once, for each real stream. */
    private final List<Shown> shown = new ArrayList<>();

    private record Shown(PrintStream real, MaskedOutput masked) {
    }

    public Output(Printing printing, Threads threads, RunLog log, Runnable learnSecrets) {
        this.learnSecrets = learnSecrets;
        this.threads = threads;
        this.log = log;
        kept = new KeptOutput(printing);
        isShownAtOnce = printing.when() == When.AT_ONCE;
    }

    /** What was not shown at once. */
    public List<Printed> kept() {
        return kept.pieces();
    }

    /** The standard output of a new process. */
    PrintStream out(PrintStream real) {
        return stream(real, outPrefix, false);
    }

    /** Its standard error. */
    PrintStream err(PrintStream real) {
        return stream(real, errPrefix, true);
    }

    /** Whether it is what a process was given here. */
    boolean owns(PrintStream stream) {
        return made.stream().anyMatch(m -> m == stream);
    }

    private PrintStream stream(PrintStream real, LinePrefix prefix, boolean isError) {
        PrintStream stream = new PrintStream(new Passage(real, prefix, isError), true, StandardCharsets.UTF_8);
        made.add(stream);
        return stream;
    }

    private final class Passage extends OutputStream {
        private final PrintStream real;
        private final LinePrefix prefix;
        private final boolean isError;

        Passage(PrintStream real, LinePrefix prefix, boolean isError) {
            this.real = real;
            this.prefix = prefix;
            this.isError = isError;
        }

        @Override
        public void write(int b) {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            SimThread t = threads.running();
            if (t != null && t.dead) {
                return;
            }
            log.fold(Kind.OUTPUT, bytes, from, length);
            if (t != null) {
                t.process.lastWords().add(bytes, from, length);
                log.printed(t, () -> new String(bytes, from, length, StandardCharsets.UTF_8));
            }
            if (LinePrefix.isOn()) {
                byte[] shown = prefix.apply(bytes, from, length, t == null ? null : t.process, log::position);
                show(shown, 0, shown.length);
            } else {
                show(bytes, from, length);
            }
        }

        private void show(byte[] bytes, int from, int length) {
            DetsimMode.enterReal();
            try {
                Output.this.show(real, isError, bytes, from, length);
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    /** Shows it now, or keeps it until the run has ended; in real mode. */
    void show(PrintStream real, boolean isError, byte[] bytes, int from, int length) {
        if (isShownAtOnce) {
            learnSecrets.run();
            masked(real).write(bytes, from, length);
        } else {
            kept.add(isError, bytes, from, length);
        }
    }

    private MaskedOutput masked(PrintStream real) {
        for (Shown known : shown) {
            if (known.real == real) {
                return known.masked;
            }
        }
        shown.add(new Shown(real, new MaskedOutput(lines -> {
            real.write(lines, 0, lines.length);
            real.flush();
        })));
        return shown.getLast().masked;
    }

    /** Shows the lines that have no end. Call it after the run. */
    public void flush() {
        List.copyOf(shown).forEach(stream -> stream.masked.flush());
    }
}
