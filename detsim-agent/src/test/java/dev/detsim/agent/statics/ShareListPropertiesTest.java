package dev.detsim.agent.statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.agent.AgentException;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/** What holds for whatever people write into {@code detsim.share} and {@code detsim.memory}. */
class ShareListPropertiesTest {
    private static final List<String> PRODUCT = ShareList.product();

    /** Each name has its effect, in whatever order they come, or the first that cannot is named. */
    @Property(tries = 500, seed = "1", edgeCases = EdgeCasesMode.NONE)
    void eachNameCountsOrIsRefused(@ForAll("lists") List<String> names) {
        String value = String.join(",", names);
        List<String> written = List.of(value.split(",")).stream().map(String::trim).filter(name -> !name.isEmpty())
                .toList();
        try {
            ShareList list = ShareList.of(ShareList.PROPERTY, PRODUCT, value, _ -> null);
            for (String name : written) {
                boolean isShared = !name.startsWith("-") || written.contains(name.substring(1))
                        || isInSharedPackage(name.substring(1), written);
                assertThat(list.contains(name.replaceFirst("^-", "").replace('.', '/'))).isEqualTo(isShared);
            }
        } catch (AgentException refused) {
            assertThat(refused).message().startsWith("detsim.share ").contains("]: expected ").hasSizeLessThan(1_500)
                    .matches(message -> written.stream().map(name -> name.replaceFirst("^-", ""))
                            .anyMatch(name -> message.contains('[' + name.substring(0, Math.min(200, name.length())))));
        }
    }

    /** A listed class that is taken off stays shared as long as its package is. */
    private static boolean isInSharedPackage(String name, List<String> written) {
        return PRODUCT.stream().filter(other -> other.endsWith(".") && !other.equals(name) && name.startsWith(other))
                .anyMatch(other -> written.contains(other) || !written.contains("-" + other));
    }

    @Provide
    Arbitrary<List<String>> lists() {
        Arbitrary<String> known = Arbitraries.of(PRODUCT);
        Arbitrary<String> good = Arbitraries.of("com.acme.", "com.acme.Registry", "Übung", " com.acme.pool. ", "");
        Arbitrary<String> slips = Arbitraries.of("com.acme.*", "com/acme", "-com.acme.", "-", ".", "a;b", "a b", "\0",
                "x-".repeat(10_000));
        return Arbitraries.frequencyOf(Tuple.of(9, good), Tuple.of(4, known),
                Tuple.of(4, known.map(name -> "-" + name)), Tuple.of(1, slips),
                Tuple.of(1, Arbitraries.strings().ofMaxLength(5))).list().ofMaxSize(5);
    }
}
