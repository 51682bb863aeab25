package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Plain;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes single symptoms, for the lines that name a failure or a notice. */
public final class SymptomText {
    private static final Pattern LOGGER_PACKAGE = Pattern.compile("^([A-Z]+ +)(?:[a-z]\\w*+\\.){1,20}+");

    private SymptomText() {
    }

    /** Returns an exception with the place where it was created. */
    public static String exception(ExceptionSummary thrown) {
        return thrown.text() + thrown.frame().map(frame -> ", at " + Location.brief(frame)).orElse("");
    }

    /** Returns one line for each reason why nodes were out of service at a run's failure. */
    public static Stream<String> causes(RunResult run) {
        return FailureIdentity.serverCauses(run).stream().map(SymptomText::cause);
    }

    /** Returns a logged error in one line. */
    public static String logged(Symptom error) {
        return Plain.line(Plain.name(error.first().node()) + " logs "
                + withoutLoggerPackage(error.text().lines().findFirst().orElse("")));
    }

    /** Returns the line for one such reason. */
    public static String cause(Symptom cause) {
        return Plain.line(Plain.name(cause.first().place()) + " " + cause.text().lines().findFirst().orElse(""));
    }

    /** Returns a log message in which the logger's name has no package. */
    public static String withoutLoggerPackage(String message) {
        return LOGGER_PACKAGE.matcher(message).replaceFirst("$1");
    }
}
