package java.lang;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import jdk.internal.misc.Signal;
import sun.nio.cs.UTF_8;

/**
 * The hooks of {@code ProcessHandle} and of what the JVM tells about itself. A simulated process knows no process but
 * itself and its helper programs.
 */
public final class DetsimProcessHooks {
    private DetsimProcessHooks() {
    }

    private static DetsimProcess self() {
        return DetsimWorld.current().process();
    }

    private static boolean isSelf(long pid) {
        return self().pid() == pid;
    }

    private static long pid(Object handle) {
        return ((ProcessHandle) handle).pid();
    }

    private static boolean isOfChild(long pid) {
        return pid >= DetsimProcess.FIRST_CHILD_PID;
    }

    /** Returns the helper program with this ID, or null if none is running. */
    private static Process child(long pid) {
        for (Process child : self().children()) {
            if (child.pid() == pid) {
                return child;
            }
        }
        return null;
    }

    /** {@code ProcessHandleImpl.isAlive()}. */
    public static boolean isAlive(Object handle) {
        return child(pid(handle)) != null || isSelf(pid(handle));
    }

    /** {@code ProcessHandleImpl.get(long)}. */
    public static Optional<?> find(long pid) {
        Process child = child(pid);
        return child != null ? Optional.of(child.toHandle())
                : isSelf(pid) ? Optional.of(ProcessHandle.current()) : Optional.empty();
    }

    /** {@code ProcessHandleImpl.parent()}. */
    public static Optional<?> parent(Object handle) {
        return child(pid(handle)) != null ? Optional.of(ProcessHandle.current()) : Optional.empty();
    }

    /** {@code ProcessHandleImpl.children()} and {@code descendants()}. A helper program has no children. */
    public static Stream<?> children(Object handle) {
        return childrenOf(pid(handle));
    }

    /** {@code ProcessHandleImpl.children(long)}: 0 stands for all processes. */
    public static Stream<?> childrenOf(long pid) {
        Stream.Builder<ProcessHandle> found = Stream.builder();
        if (pid == 0) {
            found.add(ProcessHandle.current());
        }
        for (Process child : self().children()) {
            if (pid == 0 || isSelf(pid)) {
                found.add(child.toHandle());
            }
        }
        return found.build();
    }

    /** {@code ProcessHandleImpl.onExit()}: a process cannot wait for itself. */
    public static CompletableFuture<?> onExit(Object handle) {
        if (!isOfChild(pid(handle))) {
            throw unlessOther(handle, "onExit for current process not allowed", "java.lang.ProcessHandle.onExit()");
        }
        Process child = child(pid(handle));
        return child == null ? CompletableFuture.completedFuture(handle) : child.onExit().thenApply(new ToHandle());
    }

    /** {@code ProcessHandleImpl.destroyProcess(boolean)}: nor can it end itself in this way. */
    public static boolean destroy(Object handle, boolean forcibly) {
        if (!isOfChild(pid(handle))) {
            throw unlessOther(handle, "destroy of current process not allowed", "java.lang.ProcessHandle.destroy()");
        }
        Process child = child(pid(handle));
        if (child != null && forcibly) {
            child.destroyForcibly();
        } else if (child != null) {
            child.destroy();
        }
        return child != null;
    }

    private static RuntimeException unlessOther(Object handle, String message, String call) {
        if (isSelf(pid(handle))) {
            return new IllegalStateException(message);
        }
        throw DetsimWorld.current().refuse(call);
    }

    /** {@code ProcessHandleImpl.info()}. */
    public static ProcessHandle.Info info(Object handle) {
        Process child = child(pid(handle));
        return child != null ? child.info()
                : new Info(isOfChild(pid(handle)) ? null : Instant.ofEpochMilli(self().startMillis()));
    }

    /** {@code Process.inputReader()}. The native encoding of a node is UTF-8, whatever the machine's locale. */
    public static BufferedReader inputReader(Process process) {
        return process.inputReader(UTF_8.INSTANCE);
    }

    /** {@code Process.errorReader()}. */
    public static BufferedReader errorReader(Process process) {
        return process.errorReader(UTF_8.INSTANCE);
    }

    /** {@code Process.outputWriter()}. */
    public static BufferedWriter outputWriter(Process process) {
        return process.outputWriter(UTF_8.INSTANCE);
    }

    /** {@code VMManagementImpl.getVmId()}: what {@code RuntimeMXBean} gives as the name. */
    public static String vmId(Object management) {
        return self().pid() + "@" + self().hostName();
    }

    /** {@code VMManagementImpl.getVmArguments()}: how the JVM was started is no matter of a node's. */
    public static List<String> vmArguments(Object management) {
        return List.of();
    }

    /** {@code VMManagementImpl.getUptime()}. */
    public static long uptime(Object management) {
        return DetsimTimeHooks.currentTimeMillis() - self().startMillis();
    }

    /** {@code RuntimeImpl.getStartTime()}. */
    public static long startTime(Object bean) {
        return self().startMillis();
    }

    /** {@code jdk.internal.misc.Signal.handle(Signal, Handler)}. */
    public static Signal.Handler handle(Signal signal, Signal.Handler handler) {
        return self().signals.handle(signal, handler);
    }

    /** {@code jdk.internal.misc.Signal.raise(Signal)}. */
    public static void raise(Signal signal) {
        self().signals.raise(signal);
    }

    private static final class ToHandle implements Function<Process, ProcessHandle> {
        @Override
        public ProcessHandle apply(Process process) {
            return process.toHandle();
        }
    }

    /** What is known of a process. The start is null for a helper program that has ended. */
    private record Info(Instant start) implements ProcessHandle.Info {
        @Override
        public Optional<String> command() {
            return Optional.empty();
        }

        @Override
        public Optional<String> commandLine() {
            return Optional.empty();
        }

        @Override
        public Optional<String[]> arguments() {
            return Optional.empty();
        }

        @Override
        public Optional<Instant> startInstant() {
            return Optional.ofNullable(start);
        }

        @Override
        public Optional<Duration> totalCpuDuration() {
            return Optional.empty();
        }

        @Override
        public Optional<String> user() {
            return Optional.empty();
        }
    }
}
