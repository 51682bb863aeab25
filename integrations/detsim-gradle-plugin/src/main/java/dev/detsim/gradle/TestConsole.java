package dev.detsim.gradle;

import java.util.Set;
import java.util.stream.Stream;
import org.gradle.api.logging.LogLevel;
import org.gradle.api.tasks.testing.Test;
import org.gradle.api.tasks.testing.logging.TestExceptionFormat;
import org.gradle.api.tasks.testing.logging.TestLogEvent;

/** Makes sure that the console shows each report once, whatever the task's JDK and logging are. */
final class TestConsole {
    private TestConsole() {
    }

    /** Tells the test JVM what Gradle shows. The JVM prints the rest itself. Call just before the tests run. */
    static void prepare(Test task) {
        var usual = task.getTestLogging();
        boolean isDefault = usual.getEvents().equals(Set.of(TestLogEvent.FAILED))
                && usual.getExceptionFormat() == TestExceptionFormat.SHORT;
        if (isDefault && ClassPaths.hasSimulations(task.getTestClassesDirs())) {
            DetsimPlugin.report(task);
        }
        var logging = usual.get(
                Stream.of(LogLevel.values()).filter(task.getLogger()::isEnabled).findFirst().orElse(LogLevel.ERROR));
        task.systemProperty("dev.detsim.launch.showsFailures", logging.getEvents().contains(TestLogEvent.FAILED)
                && logging.getShowExceptions() && logging.getExceptionFormat() == TestExceptionFormat.FULL);
        task.systemProperty("dev.detsim.launch.showsOutput", logging.getEvents().contains(TestLogEvent.STANDARD_ERROR));
    }
}
