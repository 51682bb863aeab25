package dev.detsim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every public JDK class with volatile, atomic or synchronized state has scheduling points, or is listed with a reason. */
class JdkStateAuditTest {
    private static final JdkState JDK = new JdkState();
    private static final List<String> UNCOVERED = JDK.uncovered(JdkCalls.PRODUCT);

    /** Returns the names in {@code without-points.txt}, where each paragraph is a reason followed by names. */
    private static List<String> listed() throws IOException {
        try (InputStream in = JdkStateAuditTest.class.getResourceAsStream("without-points.txt")) {
            List<String> paragraphs = List.of(
                    new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).split("\\R\\R"));
            assertThat(paragraphs).as("each paragraph begins with a reason").allMatch(text -> text.startsWith("# "));
            return paragraphs.stream().flatMap(String::lines).filter(line -> !line.startsWith("#"))
                    .flatMap(line -> Stream.of(line.split(" +"))).toList();
        }
    }

    private static List<String> unexplained(List<String> uncovered) throws IOException {
        List<String> listed = listed();
        return uncovered.stream().filter(name -> !JdkCalls.matches(listed, name)).toList();
    }

    @Test
    void allStateIsCoveredOrExplained() throws IOException {
        assertThat(unexplained(UNCOVERED)).as("add a rule to jdk-calls.txt, or a reason to without-points.txt")
                .isEmpty();
    }

    @Test
    void eachReasonIsNeeded() throws IOException {
        assertThat(listed()).as("delete these from without-points.txt")
                .allMatch(pattern -> UNCOVERED.stream().anyMatch(name -> JdkCalls.matches(List.of(pattern), name)));
    }

    @Test
    void findsWhatWrongRulesLeaveOut() throws IOException {
        JdkCalls wrong = new JdkCalls("""
                plain  java/util/Vector java/util/concurrent/atomic/AtomicInteger java/util/concurrent/CountDownLatch
                never  java/util/Locale methods=setDefault
                always *
                """);

        assertThat(unexplained(JDK.uncovered(wrong))).contains("java/util/Vector.add",
                "java/util/concurrent/atomic/AtomicInteger.get", "java/util/concurrent/CountDownLatch.countDown",
                "java/util/Locale.setDefault");
    }
}
