package dev.detsim.junit.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.runner.jvm.launch.ProofLedger;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** The failures of a report that one JVM of Surefire may leave to another, and those that the Maven plugin may leave out. */
class ProofScopeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # passes | -Dtest      | class of this JVM | the ledger
            true     | ''          | a.Cart            | PRESENT a.Cart.pays, CHECKED a.Cart.pays
            true     | ''          | a.Stock           | PRESENT a.Cart.pays
            true     | ''          | a.Car             | PRESENT a.Cart.pays
            true     | Stock       | a.Stock           | ELSEWHERE a.Cart.pays
            true     | Cart,Stock  | a.Stock           | PRESENT a.Cart.pays
            true     | Cart#pays   | a.Cart            | PRESENT a.Cart.ships, CHECKED a.Cart.pays
            true     | Cart        | a.Cart            | MISSING a.Old.pays, CHECKED a.Cart.pays
            false    | ''          | a.Cart            | PRESENT a.Cart.pays
            false    | ''          | a.Cart            | PRESENT a.Cart.ships, CHECKED a.Cart.pays
            false    | ''          | a.Cart            | MISSING a.Old.pays, CHECKED a.Cart.pays
            false    | Stock       | a.Stock           | PRESENT a.Cart.pays
            false    | Cart#ships  | a.Cart            | PRESENT a.Cart.pays
            false    | ''          | a.Cart            | ''
            """)
    void aJvmAnswersForItsOwnClasses(boolean passes, String pattern, String type, String entries) {
        var system = new Properties();
        system.setProperty("surefire.test.class.path", "classes");
        system.setProperty("test", pattern);
        var scope = new ProofScope(system);
        scope.add(LauncherDiscoveryRequestBuilder.request().selectors(selectClass(type)).build());

        assertThat(scope.error(ledger(entries)).isEmpty()).isEqualTo(passes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # passes | is a selection | the ledger
            true     | false          | ELSEWHERE a.Cart.pays, PRESENT a.Cart.pays, CHECKED a.Cart.pays
            true     | true           | PRESENT a.Cart.ships, CHECKED a.Cart.pays
            false    | false          | PRESENT a.Cart.ships, CHECKED a.Cart.pays
            false    | false          | ELSEWHERE a.Stock.sells, CHECKED a.Cart.pays
            false    | true           | ELSEWHERE a.Cart.pays
            false    | true           | ''
            """)
    void aWholeBuildAnswersForAll(boolean passes, boolean isSelection, String entries) {
        assertThat(ledger(entries).errorOfBuild(isSelection).isEmpty()).isEqualTo(passes);
    }

    private static ProofLedger ledger(String entries) {
        return new ProofLedger(entries.isEmpty() ? List.of()
                : Stream.of(entries.split(", ", -1)).map(entry -> entry.split(" ", -1))
                        .map(words -> new ProofLedger.Entry(ProofLedger.State.valueOf(words[0]), ".", words[1], "why"))
                        .toList());
    }
}
