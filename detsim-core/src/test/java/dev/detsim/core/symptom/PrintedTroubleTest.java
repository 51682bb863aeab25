package dev.detsim.core.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The conventions by which a printed line is trouble. */
class PrintedTroubleTest {
    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
            WARNING ~ 2027-01-01 00:00:01.250 WARN  [main] c.e.Store - slow
            ERROR   ~ [main] ERROR com.example.Store - broken
            WARNING ~ 7:M 01 Jan 2027 00:00:01.250 # Failed opening the file
            none    ~ 7:M 01 Jan 2027 00:00:01.250 * Ready, with no ERROR
            WARNING ~ 2027-01-01T00:00:01.250000Z 0 [Warning] [MY-010068] [Server] self signed
            none    ~ 2027-01-01  0:00:01 0 [Note] InnoDB: ERROR is only a word here
            ERROR   ~ 2027/01/01 00:00:01 [emerg] 1#1: bind() failed
            ERROR   ~ 2027-01-01 00:00:01.250 UTC [42] FATAL:  the database is starting up
            WARNING ~ 2027-01-01 00:00:01.250000 W | server: read took too long
            WARNING ~ {"level":"warn","ts":"2027-01-01","msg":"slow"}
            none    ~ {"level":"info","error":"none"}
            ERROR   ~ time=00:00:01 level=error msg=broken
            ERROR   ~ ts=2027-01-01T00:00:01.250000Z lvl=error msg="Write failed"
            none    ~ ts=2027-01-01T00:00:01.250000Z lvl=info msg="an ERROR was repaired"
            ERROR   ~ {"t":{"$date":"2027-01-01T00:00:01.250+00:00"},"s":"E",  "c":"STORAGE","msg":"Write failed"}
            none    ~ {"t":{"$date":"2027-01-01T00:00:01.250+00:00"},"s":"D1", "c":"STORAGE","msg":"no ERROR"}
            none    ~ {"message":"moved from ERROR to DONE","level":"INFO"}
            WARNING ~ {"message":"slow, see INFO","log.level": "WARN"}
            ERROR   ~ E0101 00:00:01.250000 7 server.go:12] broken
            ERROR   ~ panic: index out of range
            WARNING ~ a job failed: java.lang.IllegalStateException: the only error
            none    ~ there was no error, and no warning
            none    ~ ERROR_COUNT is 0
            none    ~ loading com.example.ExceptionHandler from com.example.ErrorException.class
            none    ~ order 12 # 3
            """)
    void findsTheLevel(String type, String line) {
        assertThat(PrintedTrouble.in(List.of(line)).stream().map(trouble -> trouble.type().name()).findFirst()
                .orElse("none")).isEqualTo(type);
    }

    @Test
    void readsAStackTraceThatIsOnlyText() {
        var found = PrintedTrouble.in(List.of("java.lang.NullPointerException: no leader",
                "\tat java.base/java.util.Objects.requireNonNull(Objects.java:9)",
                "\tat com.example.Peer.sync(Peer.java:12)"));

        assertThat(found).singleElement().extracting(trouble -> trouble.thrown().orElseThrow())
                .isEqualTo(new ExceptionSummary(
                        "java.lang.NullPointerException", "no leader",
                        List.of(new StackTraceElement("com.example.Peer", "sync", "Peer.java", 12))));
    }

    @Property(seed = "1", tries = 200)
    void acceptsAnyText(@ForAll List<@From("word") String> words) {
        String line = String.join("", words);

        assertThat(PrintedTrouble.in(List.of(line))).hasSizeLessThan(2)
                .allMatch(trouble -> line.contains(trouble.message()));
        assertThat(ErrorTexts.programmingError(line).stream()).allMatch(error -> line.contains(error.message()));
        assertThat(Forms.of(line)).doesNotContainPattern("\\d").isEqualTo(Forms.of(line.replace('7', '8')));
    }

    @Provide
    Arbitrary<String> word() {
        return Arbitraries.of(" ", "[", "]", "WARN", "error", "7", ":", "#", "E0101", "level=", "\"",
                "java.io.IOException", "java.lang.AssertionError", "/ by zero", "{", "\"s\":\"", "\t", "é", "/", ".");
    }

    @Property(seed = "1", tries = 200)
    void rulesSurviveTheirText(@ForAll SymptomRules.Mode mode,
            @ForAll List<@AlphaChars @StringLength(min = 1, max = 8) String> names) {
        var rules = new SymptomRules(mode, names);

        assertThat(SymptomRules.parse(rules.text())).contains(rules);
        assertThat(SymptomRules.parse(rules.text() + ",")).isEmpty();
    }
}
