package dev.detsim.tests.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.LongTest;
import dev.detsim.tests.sharing.SharesJvms;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class TransactionBugTest {
    @ParameterizedTest
    @EnumSource
    void isFoundWithin100SeedsAndItsFixPassesThatSeed(TransactionBug bug) {
        var first =
                LongStream.range(0, 100).mapToObj(seed -> Simulator.seed(seed).result(sim -> bug.simulate(sim, false)))
                        .filter(run -> !run.passed()).findFirst().orElseThrow();

        System.out.println(bug + " fails with seed " + first.seed());
        assertThat(first.failure()).get().isInstanceOf(AssertionError.class);
        Simulator.seed(first.seed()).run(sim -> bug.simulate(sim, true));
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LOST_UPDATE; (select balance from account where id = 1 -> \\d).*\\1.*update account set balance = \\d.*COMMIT
            WRITE_SKEW; (from doctor where on_call -> \\d).*\\1.*update doctor set on_call = false where id = \\d -> UPDATE 1
            OUTBOX_SENT_TWICE; (from outbox where not done order by id limit 1 -> \\d).*\\1.*insert into sent
            INSERT_IF_ABSENT; both committed a write.*(insert into member select \\d).*\\1
            ASYNCHRONOUS_COMMIT; insert into entry default values -> INSERT 0 1.* db +(is killed|loses power)""")
    @SharesJvms
    void theReportNamesTheStatements(TransactionBug bug, String expected) {
        assertThatThrownBy(() -> SeedSweep.seeds(100).named(bug.name()).run(sim -> bug.simulate(sim, false)))
                .asString().containsPattern("(?s)" + expected)
                .containsPattern("Fingerprint: \\S+/postgres:\\S*\\d").contains("Replay: verified");
    }

    @LongTest(quickForm = "isFoundWithin100SeedsAndItsFixPassesThatSeed")
    @ParameterizedTest
    @EnumSource
    void theFixPasses300Seeds(TransactionBug bug) {
        SeedSweep.seeds(300).named(bug.name()).run(sim -> bug.simulate(sim, true));
    }
}
