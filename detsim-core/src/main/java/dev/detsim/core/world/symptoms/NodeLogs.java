package dev.detsim.core.world.symptoms;

import dev.detsim.core.symptom.ErrorTexts;
import dev.detsim.core.symptom.LogLevels;
import dev.detsim.core.symptom.PrintedTrouble;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.vm.SimThread;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Finds the symptoms in what threads log and print. An entry that a logger also prints counts once. */
public final class NodeLogs {
    /** Number of logged messages that are remembered, because the program or a handler may print them again. */
    private static final int REMEMBERED = 64;
    /** The lengths of the messages that are remembered. A shorter one can be part of any line. */
    private static final int SHORTEST = 4;
    private static final int LONGEST = 4_000;

    /** The longest time between a printed message and the stack trace that belongs to it. */
    private static final long LONGEST_GAP_NANOS = 1_000_000_000;

    private final SymptomLog log;
    private final SequencedSet<String> logged = new LinkedHashSet<>();
    private final List<String> forbidden = new ArrayList<>();
    /** Whether a logger has passed an entry to its appenders. Until then, no stack walk can find one. */
    private boolean hasAppenders;

    NodeLogs(SymptomLog log) {
        this.log = log;
    }

    /** Fails the run as soon as a message or a printed line contains this text. */
    public void forbid(String text) {
        forbidden.add(text);
    }

    /** Notes that a thread passes an entry to a logger's appenders, or begins to print a stack trace. */
    public void begin(SimThread thread, Object entry) {
        hasAppenders |= !(entry instanceof Throwable);
        if (thread.logging == null || !(entry instanceof Throwable)) {
            thread.logging = entry;
        }
    }

    /**
     * Records the entry of {@link #begin}, unless it was part of another one.
     *
     * @param logger the logger whose appenders are done, or null for a stack trace
     */
    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    public void end(SimThread thread, @Nullable Object logger, Object entry) {
        if (thread.logging == entry) {
            thread.logging = null;
            log.observe(thread, () -> {
                if (entry instanceof Throwable printed) {
                    stackTrace(thread, printed);
                } else if (logger != null && !passesOn(logger)) {
                    entry(thread, new LogEntry(entry));
                }
            });
        }
    }

    /** Returns whether a configured logger of Log4j 2 passes its events to its parent, which then reports them again. */
    private static boolean passesOn(Object logger) {
        return Fields.get(logger, "appenders") != null && Fields.isSet(logger, "additive")
                && Fields.get(logger, "parent") != null;
    }

    @SuppressWarnings("ReferenceEquality") // The program's equals methods must not run.
    private void stackTrace(SimThread thread, Throwable printed) {
        check(thread, "", printed);
        var heading = thread.warning instanceof Symptom warning ? warning : null;
        thread.warning = null;
        if (heading != null && log.origin(thread).nanos() - heading.first().nanos() < LONGEST_GAP_NANOS) {
            // Simple loggers print the message first, and then let the exception print itself.
            log.retract(heading);
            add(thread, heading.type(), heading.message(), printed);
        } else if (printed != thread.endedBy) {
            add(thread, Symptom.Type.ERROR, "", printed);
        } else {
            remember(Exceptions.of(printed).text());
        }
    }

    private void entry(SimThread thread, LogEntry entry) {
        var type = LogLevels.typeOf(entry.level());
        Throwable thrown = entry.thrown();
        String message = entry.message();
        check(thread, message, thrown);
        if (type.isPresent() || thrown != null || ErrorTexts.isOfJvm(message)) {
            remember(message);
            add(thread, type.orElse(Symptom.Type.WARNING), entry.level() + " " + entry.logger() + ": " + message,
                    thrown);
        }
    }

    /** Records a line that a logger has formatted, with its exception or null. */
    public void formatted(SimThread thread, CharSequence text, @Nullable Throwable thrown) {
        log.observe(thread, () -> {
            String line = text.toString();
            var level = LogLevels.in(line);
            check(thread, line, thrown);
            if (level.isPresent() || thrown != null || ErrorTexts.isOfJvm(line)) {
                String message = line.substring(level.map(own -> PrintedTrouble.startOfMessage(line, own)).orElse(0));
                remember(message);
                add(thread, level.map(LogLevels.Level::type).orElse(Symptom.Type.WARNING), message, thrown);
            }
        });
    }

    private void add(SimThread thread, Symptom.Type type, String message, @Nullable Throwable thrown) {
        var exception = Optional.ofNullable(thrown).map(Exceptions::of);
        exception.ifPresent(own -> remember(own.text()));
        log.logged(thread, new PrintedTrouble(type, message, exception), thrown);
    }

    private void remember(String message) {
        int end = message.indexOf('\n');
        String line = end < 0 ? message : message.substring(0, end);
        if (line.length() >= SHORTEST && line.length() <= LONGEST) {
            logged.addFirst(line);
            if (logged.size() > REMEMBERED) {
                logged.removeLast();
            }
        }
    }

    /** Records lines that a thread has printed. {@code isOfLogger} tells whether a logger has printed them. */
    public void printed(SimThread thread, String text, boolean isOfLogger) {
        if (isOfLogger && forbidden.isEmpty()) {
            return;
        }
        log.observe(thread, () -> {
            check(thread, text, null);
            var found = isOfLogger ? List.<PrintedTrouble>of()
                    : PrintedTrouble.in(text.indexOf('\n') < 0 ? List.of(text) : text.lines().toList());
            Symptom last = null;
            for (var trouble : found.isEmpty() || isEcho(text) || isInAppender() ? List.<PrintedTrouble>of() : found) {
                last = log.logged(thread, trouble, null);
            }
            if (!isOfLogger) {
                thread.warning = last != null && last.thrown().isEmpty() ? last : null;
            }
        });
    }

    /** A line with a programming error is an echo only of a message that had the error too. */
    private boolean isEcho(String text) {
        boolean hasError = ErrorTexts.programmingError(text).isPresent();
        for (String line : logged) {
            if (line.length() <= text.length() && text.contains(line)
                    && (!hasError || ErrorTexts.programmingError(line).isPresent())) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the calling thread prints for an asynchronous appender, whose event was recorded when it was logged. */
    private boolean isInAppender() {
        return hasAppenders && StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::getClassName).anyMatch(
                        name -> name.equals("ch.qos.logback.core.OutputStreamAppender")
                                || name.equals("org.apache.logging.log4j.core.appender.OutputStreamManager")));
    }

    private void check(SimThread thread, String message, @Nullable Throwable thrown) {
        if (!forbidden.isEmpty()) {
            String text = thrown == null ? message : (message + "\n" + Exceptions.describeAll(thrown)).strip();
            forbidden.stream().filter(text::contains).findFirst()
                    .ifPresent(part -> log.forbidden(thread, part, SymptomTable.bounded(text)));
        }
    }
}
