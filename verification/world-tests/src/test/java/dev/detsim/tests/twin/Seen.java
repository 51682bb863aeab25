package dev.detsim.tests.twin;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.function.Executable;

/** What a scenario has seen, besides what it asserts. May be used by several threads. */
public final class Seen {
    private final List<String> answers = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    /** Something that must be the same on the real JDK and for each seed. */
    public synchronized void answer(Object value) {
        answers.add(String.valueOf(value));
    }

    /** Answers with the exception that the code throws, including its message, or else with the fact that it returns. */
    public void outcome(Executable code) {
        try {
            code.execute();
            answer("returned");
        } catch (Throwable thrown) {
            answer(thrown);
        }
    }

    /** Something that depends on the schedule: it must be the same when a seed is run again. */
    public synchronized void note(Object value) {
        notes.add(String.valueOf(value));
    }

    synchronized List<String> answers() {
        return List.copyOf(answers);
    }

    synchronized List<String> notes() {
        return List.copyOf(notes);
    }
}
