package dev.detsim.runner.explain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.ClassFiles;
import dev.detsim.runner.plan.Fields;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The fields that failing lines look at, those that matter most first. */
class FailingLinesTest {
    private final ClassFiles classes = new ClassFiles(Fields.class.getClassLoader());

    /** As if the caller of {@code frames} had failed. */
    private List<String> fields(StackTraceElement... frames) {
        var failed = Stream.of(frames).dropWhile(frame -> frame.getMethodName().equals("frames")).limit(1).toList();
        return FailingLines.fields(classes, failed).stream()
                .map(field -> field.replace(Fields.class.getName(), "Fields")).toList();
    }

    @Test
    void whatTheLineReadsAndCanChange() {
        assertThat(fields(new Fields.Child().direct())).containsExactly("Fields$Child.own");
    }

    @Test
    void whatTheMethodsReadThatItCalls() {
        assertThat(fields(new Fields.Child().called())).containsExactly("Fields$Child.all", "Fields$Parent.inherited");
    }

    @Test
    void whatItsLambdasReadAndThenTheRestOfTheMethod() {
        assertThat(fields(new Fields.Child().inLambda())).containsExactly("Fields$Child.hidden", "Fields$Child.count",
                "Fields$Child.elsewhere");
    }

    @Test
    void nothingWhereThereIsNoClassFile() {
        assertThat(fields(new StackTraceElement("com.example.Missing", "run", "Missing.java", 7))).isEmpty();
        assertThat(fields(new StackTraceElement("java.lang.Thread", "run", "Thread.java", 7))).isEmpty();
    }
}
