package dev.detsim.core.plan;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.secret.Secrets;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** A plan that detsim has written reads as the same plan, and accepts its failure, whatever the names and the message contain. */
class PrintedPlansTest {
    private static final String[] PARTS = {"\"", "'", "`", " ", "  ", "\t", "\n", "\r\n", "\r", "#", "::", " :: id ",
        ":",
        ",", "+", "*", "***", "!", "%", "%s", "$", "$1", "\\", "\\r", "\\u0000", "[", "]", "<", ">", "{", "}", "(", ")",
        "-", "--", "->", "größe", "日本", "\uD83D\uDE00", "\uD83D", "\u00A0", "\u2028", "\u0085", "\uFEFF", "\0",
        "\u001c",
        "\u001b[31m", "…", "7", "ms", "a", "r", "seats", " in ", "failure ", "test ", "seed 1", "operation ",
        "format 1",
        "hold-up", " drawn", "listed", "# trace hash 0123456789abcdef", "invariant ", "password=", "token: ",
        "uncaught exception in thread ", " of node a: ", "word ".repeat(23), "x".repeat(110)};

    @Provide
    Arbitrary<String> texts() {
        return Arbitraries.of(PARTS).list().ofMaxSize(8).map(parts -> String.join("", parts));
    }

    @Provide
    Arbitrary<List<String>> lists() {
        return texts().list().ofMinSize(1).ofMaxSize(3);
    }

    @Property(seed = "1", tries = 1000)
    void aPlanAcceptsItsFailure(@ForAll("texts") String message, @ForAll("texts") String method) {
        var thrown = failure(message, method);
        var plan = RunPlan.of(3).stating(Optional.of(StatedFailure.of(thrown)));

        var read = saved(plan);
        assertThat(read.plan()).isEqualTo(plan);
        assertThat(read.origin()).isEqualTo(SavedPlan.Origin.UNCHANGED);
        assertThat(read.plan().failure().orElseThrow().matches(thrown)).isTrue();
    }

    @Property(seed = "2", tries = 300)
    void aPlanNamesItsTestAndTheTestsBeforeIt(@ForAll("texts") String method,
            @ForAll("lists") List<String> earlier) {
        var before = earlier.stream().map("com.example.DeskTest#"::concat).toList();
        var plan = RunPlan.of(3).named("com.example.DeskTest." + method)
                .with(PlanSettings.DEFAULT.with(Option.AFTER, TestList.text(before)));

        var read = saved(plan);
        assertThat(read.plan()).isEqualTo(plan.named(PlanText.test(plan.test())));
        assertThat(read.origin()).isEqualTo(SavedPlan.Origin.UNCHANGED);
        assertThat(read.plan().settings().get(Option.AFTER).map(TestList::parse)).contains(before);
    }

    @Property(seed = "3", tries = 300)
    void aPlanSelectsItsOperations(@ForAll("lists") List<String> texts) {
        var names = texts.stream().map(text -> PlanText.test("order " + text)).toList();

        var read = saved(RunPlan.of(3).doing(names)).plan();
        assertThat(names).allSatisfy(name -> assertThat(read.operationFor(name)).isPresent());
        assertThat(read.operationFor("refund")).isEmpty();
    }

    @Example
    void aPlanWithMasksWorksWhereTheSecretIsAnother() {
        Secrets.learn("DB_PASSWORD", "stockroom");
        var plan = RunPlan.of(3).named("stockroom.DeskTest.stockroom").doing(List.of("open stockroom now"))
                .stating(Optional.of(StatedFailure.of(failure("the stockroom is empty", "take"))));
        assertThat(PlanText.of(plan)).contains("test stockroom.DeskTest.stockroom\n", ": the *** is empty\n",
                "operation open *** now\n");

        var read = saved(plan).plan();
        assertThat(read.operationFor("open cellar now")).isPresent();
        assertThat(read.operationFor("open cellar later")).isEmpty();
        assertThat(read.failure().orElseThrow().matches(failure("the cellar is empty", "take"))).isTrue();
        assertThat(read.failure().orElseThrow().matches(failure("the cellar is full", "take"))).isFalse();
    }

    private static Throwable failure(String message, String method) {
        var thrown = new IllegalStateException(message);
        thrown.setStackTrace(new StackTraceElement[] {new StackTraceElement("com.example.Desk", method, "Desk.kt", 1)});
        return thrown;
    }

    private static SavedPlan saved(RunPlan plan) {
        return SavedPlan.parse(new String(PlanText.of(plan, 1).getBytes(UTF_8), UTF_8));
    }
}
