package dev.detsim.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.Command.Result;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A helper program. It runs on its own thread, so a caller that does not wait for it has the same race condition as on a real machine. */
final class ChildProcess extends Process {
    /** Exit statuses as the JDK reports them: 128 plus the signal number. */
    private static final int KILLED = 137;
    private static final int TERMINATED = 143;

    private final CompletableFuture<Integer> status = new CompletableFuture<>();
    private final Pipe output = new Pipe();
    private final Pipe errors = new Pipe();
    private final OutputStream input = OutputStream.nullOutputStream();
    private final Redirect outputTo;
    private final Redirect errorsTo;
    private final boolean mergesErrors;
    private final long pid;
    private final Thread thread;

    private ChildProcess(ProcessBuilder builder, long pid, Callable<Result> program) {
        outputTo = builder.redirectOutput();
        errorsTo = builder.redirectError();
        mergesErrors = builder.redirectErrorStream();
        this.pid = pid;
        thread = Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false)
                .name("command " + builder.command().getFirst()).unstarted(() -> run(program));
    }

    /** Opens the files of the redirections, which may fail or truncate them, and starts the program. */
    static Process start(ProcessBuilder builder, long pid, Callable<Result> program) throws IOException {
        if (builder.redirectInput().file() != null) {
            new FileInputStream(builder.redirectInput().file()).close();
        }
        create(builder.redirectOutput());
        if (!builder.redirectErrorStream()) {
            create(builder.redirectError());
        }
        var process = new ChildProcess(builder, pid, program);
        process.thread.start();
        return process;
    }

    private static void create(Redirect to) throws IOException {
        if (to.file() != null && !to.equals(Redirect.DISCARD)) {
            new FileOutputStream(to.file(), to.type() == Redirect.Type.APPEND).close();
        }
    }

    private void run(Callable<Result> program) {
        try {
            Result result = requireNonNull(program.call(),
                    () -> "result of " + thread.getName() + " is [null]: expected, for example, Command.output(\"\")");
            if (isAlive()) {
                write(result.output() + (mergesErrors ? result.errors() : ""), outputTo, output, System.out);
                write(mergesErrors ? "" : result.errors(), errorsTo, errors, System.err);
                status.complete(result.status());
            }
        } catch (Exception | AssertionError e) {
            if (isAlive()) {
                DetsimWorld.current().uncaught(e); // The program's own handler must not swallow a failure of the test.
                status.complete(1);
            }
        }
    }

    private static void write(String text, Redirect to, Pipe pipe, PrintStream inherited) throws IOException {
        if (to.equals(Redirect.PIPE)) {
            pipe.content = new ByteArrayInputStream(text.getBytes(UTF_8));
        } else if (to.equals(Redirect.INHERIT)) {
            inherited.print(text);
        } else if (!to.equals(Redirect.DISCARD) && !text.isEmpty()) {
            try (var file = new FileOutputStream(to.file(), true)) {
                file.write(text.getBytes(UTF_8));
            }
        }
    }

    @Override
    public OutputStream getOutputStream() {
        return input;
    }

    @Override
    public InputStream getInputStream() {
        return outputTo.equals(Redirect.PIPE) ? output : InputStream.nullInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return errorsTo.equals(Redirect.PIPE) && !mergesErrors ? errors : InputStream.nullInputStream();
    }

    @Override
    public int waitFor() throws InterruptedException {
        try {
            return status.get();
        } catch (ExecutionException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        try {
            status.get(timeout, unit);
            return true;
        } catch (TimeoutException | ExecutionException stillRuns) {
            return false;
        }
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("process hasn't exited");
        }
        return status.join();
    }

    @Override
    public boolean isAlive() {
        return !status.isDone();
    }

    @Override
    public long pid() {
        return pid;
    }

    @Override
    public boolean supportsNormalTermination() {
        return true;
    }

    @Override
    public void destroy() {
        end(TERMINATED);
    }

    @Override
    public Process destroyForcibly() {
        end(KILLED);
        return this;
    }

    private void end(int signal) {
        if (status.complete(signal)) {
            thread.interrupt();
        }
    }

    /** Has its content when the program has ended. Like a real pipe, it ignores interrupts. */
    private final class Pipe extends InputStream {
        private ByteArrayInputStream content = new ByteArrayInputStream(new byte[0]);

        @Override
        public int read() {
            status.join();
            return content.read();
        }

        @Override
        public int read(byte[] to, int offset, int length) {
            if (length == 0) {
                return 0;
            }
            status.join();
            return content.read(to, offset, length);
        }

        @Override
        public int available() {
            return isAlive() ? 0 : content.available();
        }
    }
}
