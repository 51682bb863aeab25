package dev.detsim.runner.session;

import dev.detsim.runner.common.plugin.Heartbeat;
import dev.detsim.runner.jvm.launch.BareAgent;
import dev.detsim.runner.jvm.launch.GradleWorker;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The runner's standard error. It says what the runner is doing whenever nothing else has been printed for a while, and can drop repeated warnings. */
final class StatusConsole extends PrintStream {
    private static final String WARNING = "detsim: warning: ";

    private final PrintStream target;
    private final Runnable onLine;
    private final Set<String> warnings = new HashSet<>();
    private final Optional<Heartbeat> heartbeat;
    /** Without detsim's plugin, Gradle hides the target by default. Its console then gets the status in each period. */
    private final Optional<Heartbeat> forGradle;
    private volatile @Nullable Supplier<String> activity;
    private volatile boolean dropsRepeats;

    /** What the runner is doing, until it is closed. */
    interface Activity extends AutoCloseable {
        @Override
        void close();
    }

    /** Creates a console. A search's own progress lines come after {@code period}, and take precedence. Zero turns status lines off. */
    StatusConsole(PrintStream target, Duration period, Runnable onLine) {
        super(target, true, target.charset());
        this.target = target;
        this.onLine = onLine;
        heartbeat = Optional.of(period).filter(Duration::isPositive)
                .map(own -> new Heartbeat(own.plus(own.dividedBy(8)), _ -> printStatus(this::println)));
        forGradle =
                Optional.of(period).filter(own -> own.isPositive() && GradleWorker.isThisJvm() && BareAgent.isInUse())
                        .map(own -> new Heartbeat(own, _ -> printStatus(GradleWorker::show)));
    }

    private void printStatus(Consumer<String> console) {
        Optional.ofNullable(activity).ifPresent(status -> console.accept("detsim: " + status.get()));
    }

    /** Sets the status, which another thread may ask for at any time. */
    Activity during(Supplier<String> status) {
        var outer = activity;
        activity = status;
        return () -> activity = outer;
    }

    /** Prints each warning only once from now on. */
    void dropRepeatedWarnings() {
        dropsRepeats = true;
    }

    @Override
    public void println(@Nullable String text) {
        String news = dropsRepeats && text != null && text.contains(WARNING) ? withoutRepeats(text) : text;
        if (!"".equals(news) || "".equals(text)) {
            target.println(news);
            heartbeat.ifPresent(Heartbeat::beat);
            onLine.run();
        }
    }

    private synchronized String withoutRepeats(String text) {
        return text.lines().filter(line -> !line.startsWith(WARNING) || warnings.add(line))
                .collect(Collectors.joining("\n"));
    }

    /** Ends the status lines. The target stays open. */
    @Override
    public void close() {
        heartbeat.ifPresent(Heartbeat::close);
        forGradle.ifPresent(Heartbeat::close);
    }
}
