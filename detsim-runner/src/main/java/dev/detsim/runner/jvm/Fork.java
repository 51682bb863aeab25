package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A place for a JVM: when one is not to be used any more, the next takes it. Several runs go on in it at once. */
final class Fork {
    private final SeedProcesses jvms;
    private final Subject subject;
    private final Conditions conditions;
    /** All that were started, with how they crashed. */
    private final Map<SeedProcess, Optional<Crash>> lives = new LinkedHashMap<>();
    private @Nullable SeedProcess current;
    private int users;
    private int taken;

    Fork(SeedProcesses jvms, Subject subject, Conditions conditions) {
        this.jvms = jvms;
        this.subject = subject;
        this.conditions = conditions;
    }

    Conditions conditions() {
        return conditions;
    }

    /** Runs a seed; once more in the next JVM if it had not begun when this one died. */
    RunResult run(RunOptions options) {
        for (var idleDeaths = 0;;) {
            var jvm = jvm();
            try {
                var result = jvm.run(subject, options);
                if (result.tainted()) {
                    retire(jvm);
                }
                return result;
            } catch (ProcessDied death) {
                retire(jvm);
                if (death.begun().isEmpty() && idleDeaths++ > 0) {
                    throw new IllegalStateException("a JVM that was forked to run seeds " + death.getMessage());
                }
                var crash = crash(jvm, death);
                if (crash.concerns(options.seed())) {
                    return crash.verdict(options.seed());
                }
            }
        }
    }

    /** Whoever comes first starts the JVM, the others wait. */
    private synchronized SeedProcess jvm() {
        if (current == null) {
            current = jvms.start(subject.type(), conditions);
            lives.put(current, Optional.empty());
        }
        return current;
    }

    /** It is to get nothing more; what runs in it may end. */
    private synchronized void retire(SeedProcess jvm) {
        if (current == jvm) {
            current = null;
        }
    }

    /** The runs that were going on share the crash of their JVM. */
    private synchronized Crash crash(SeedProcess jvm, ProcessDied death) {
        var crash = lives.get(jvm).orElseGet(() -> new Crash(death, this::alone));
        lives.put(jvm, Optional.of(crash));
        return crash;
    }

    private RunResult alone(RunOptions options) throws ProcessDied {
        try (var jvm = jvms.start(subject.type(), conditions)) {
            return jvm.run(subject, options);
        }
    }

    /** Whether it is to get more seeds. This, and who uses it, is guarded by {@link Forks}. */
    boolean takesMore() {
        return taken < conditions.use().most();
    }

    int users() {
        return users;
    }

    int taken() {
        return taken;
    }

    void take() {
        users++;
        taken++;
    }

    void giveBack() {
        users--;
    }

    synchronized long cpuNanos() {
        return lives.keySet().stream().mapToLong(SeedProcess::cpuNanos).sum();
    }

    synchronized void close() {
        lives.keySet().forEach(SeedProcess::close);
    }
}
