package dev.detsim.core.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.detsim.Command.Result;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A helper program. It runs on its own thread, so a caller that does not wait for it has the same race condition as on a real machine. */
final class ChildProcess extends Process {
    /** Exit statuses as the JDK reports them: 128 plus the signal number. */
    private static final int KILLED = 137;
    private static final int TERMINATED = 143;
    private static final int BROKEN_PIPE = 141;

    private final List<String> words;
    private final Launch launch;
    private final ExitStatus status;
    private final InputPipe input;
    private final OutputPipe output;
    private final OutputPipe errors;
    private final Redirect outputTo;
    private final Redirect errorsTo;
    private final boolean mergesErrors;
    private final Thread thread;

    private ChildProcess(ProcessBuilder builder, Launch launch, Callable<Result> program) {
        words = List.copyOf(builder.command());
        this.launch = launch;
        String name = words.getFirst();
        status = new ExitStatus(launch::now);
        input = new InputPipe(name, launch);
        output = new OutputPipe("the standard output of " + name, status, input, launch);
        errors = new OutputPipe("the standard error of " + name, status, input, launch);
        outputTo = builder.redirectOutput();
        errorsTo = builder.redirectError();
        mergesErrors = builder.redirectErrorStream();
        thread = Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name("command " + name)
                .unstarted(() -> run(program));
    }

    /** Opens the files of the redirections, which may fail or truncate them, and starts the program. */
    static Process start(ProcessBuilder builder, Launch launch, Callable<Result> program) throws IOException {
        if (builder.redirectInput().file() != null) {
            new FileInputStream(builder.redirectInput().file()).close();
        }
        create(builder.redirectOutput());
        if (!builder.redirectErrorStream()) {
            create(builder.redirectError());
        }
        var process = new ChildProcess(builder, launch, program);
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
            boolean isWritten = write(result.output() + (mergesErrors ? result.errors() : ""), outputTo, output,
                    System.out) && write(mergesErrors ? "" : result.errors(), errorsTo, errors, System.err);
            if (isAlive()) {
                exit(isWritten ? result.status() : BROKEN_PIPE);
            }
        } catch (Exception | AssertionError e) {
            if (isAlive()) {
                DetsimWorld.current().uncaught(e); // The program's own handler must not swallow a failure of the test.
                exit(1);
            }
        }
    }

    /** Returns false if the program has been destroyed, or if its reader has closed the pipe too early. */
    private boolean write(String text, Redirect to, OutputPipe pipe, PrintStream inherited) throws IOException {
        if (!isAlive()) {
            return false;
        }
        if (to.equals(Redirect.PIPE)) {
            return pipe.write(text.getBytes(UTF_8));
        }
        if (to.equals(Redirect.INHERIT)) {
            inherited.print(text);
        } else if (!to.equals(Redirect.DISCARD) && !text.isEmpty()) {
            try (var file = new FileOutputStream(to.file(), true)) {
                file.write(text.getBytes(UTF_8));
            }
        }
        return true;
    }

    /** Returns false if the program has already ended. */
    private boolean exit(int value) {
        boolean isFirst = status.set(value);
        output.end();
        errors.end();
        return isFirst;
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
        return status.await();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return status.await(timeout, unit);
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("process hasn't exited");
        }
        return status.value();
    }

    @Override
    public boolean isAlive() {
        return !status.isSet();
    }

    @Override
    public long pid() {
        return launch.pid();
    }

    @Override
    public ProcessHandle toHandle() {
        return launch.handle();
    }

    @Override
    public ProcessHandle.Info info() {
        return isAlive() ? new ChildInfo(words, launch.startInstant()) : toHandle().info();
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
        if (exit(signal)) {
            thread.interrupt();
        }
    }
}
