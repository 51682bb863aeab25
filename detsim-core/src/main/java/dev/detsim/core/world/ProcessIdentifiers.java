package dev.detsim.core.world;

import dev.detsim.core.process.Initializer;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.vm.OwnCode;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.Threads;
import dev.detsim.core.world.lifecycle.Processes;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The ids, counters and hashes of the calling process. A shared class initializer has its own, because only one world runs it. */
final class ProcessIdentifiers extends DetsimIdentifiers {
    private static final StackWalker STACK =
            StackWalker.getInstance(Set.of(Option.RETAIN_CLASS_REFERENCE, Option.DROP_METHOD_INFO));

    private final Threads threads;
    private final Processes processes;

    ProcessIdentifiers(Threads threads, Processes processes) {
        this.threads = threads;
        this.processes = processes;
    }

    @Override
    public long nextThreadId() {
        return processes.current().numbers().nextThreadId(initializer());
    }

    @Override
    public int count(String counter) {
        Initializer initializer = initializer();
        return initializer == null ? processes.current().numbers().count(counter) : initializer.count(counter);
    }

    @Override
    public int hashFor(Class<?> type) {
        Initializer initializer = initializer();
        return initializer == null ? processes.current().numbers().nextHash(type) : initializer.hashFor(type);
    }

    @Override
    public long salt(long shared) {
        return initializer() == null ? processes.current().numbers().salt() : shared;
    }

    @Override
    public long mapSalt() {
        return initializer() == null && RealMode.get(() -> STACK.walk(ProcessIdentifiers::isCalledByProject))
                ? processes.current().numbers().salt() : -1;
    }

    private static boolean isCalledByProject(Stream<StackFrame> frames) {
        return frames.dropWhile(frame -> frame.getClassName().startsWith("java.util.")
                || ProgramFrames.isDetsim(frame.getClassName())).limit(1)
                .anyMatch(frame -> OwnCode.isFromDirectory(frame.getDeclaringClass()));
    }

    private @Nullable Initializer initializer() {
        SimThread thread = threads.running();
        return thread == null ? null : thread.initializer();
    }
}
