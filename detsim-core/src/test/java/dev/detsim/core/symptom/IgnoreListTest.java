package dev.detsim.core.symptom;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Race;
import dev.detsim.core.race.RaceRules;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IgnoreListTest {
    private static final Race RACE =
            new Race(0, "shop.Cart.total", new Race.Access("a", "shop.Till.add(Till.java:3)", true),
                    new Race.Access("b", "shop.Bill$Line.<init>(Bill.java:7)", false));

    @ParameterizedTest
    @CsvSource({"shop, true", "shop., true", "shop.Cart.total, true", "shop.Till.add, true", "shop.Bill, true",
        "shop.Bill$Line.<init>, true", "sho, false", "shop.Cart.tot, false", "bank, false", "bank., false"})
    void aNameSilencesOnlyTheRacesInIt(String name, boolean isSilenced) {
        assertThat(RaceRules.parse("fail,-other,-" + name).orElseThrow().silence(RACE)).isEqualTo(isSilenced);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "FAIL", "-shop", "fail,", "fail,-", "fail,shop", "fail,-a,b", "fail,--a", "fail,-a b"})
    void aMalformedListIsRejected(String text) {
        assertThat(RaceRules.parse(text)).isEmpty();
        assertThat(SymptomRules.parse(text)).isEmpty();
    }
}
