package dev.detsim.gradle;

import java.util.ArrayList;
import java.util.List;
import org.gradle.api.Project;

/** Tells when a project's build file has been read. Some make their tasks before its end, as {@code tasks.withType(Test) { … }} of Groovy does. */
final class BuildFile {
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean read;

    BuildFile(Project project) {
        project.afterEvaluate(evaluated -> {
            read = true;
            waiting.forEach(Runnable::run);
        });
    }

    /** Runs something after that: now, if it is over. */
    void afterwards(Runnable action) {
        if (read) {
            action.run();
        } else {
            waiting.add(action);
        }
    }
}
