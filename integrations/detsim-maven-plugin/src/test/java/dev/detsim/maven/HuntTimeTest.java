package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HuntTimeTest {
    @Test
    void eachModuleLearnsHowManyAreLeft() {
        var hunt = new HuntTime(3);
        assertThat(hunt.begin("core")).containsEntry("dev.detsim.hunt.left", "3").containsEntry("dev.detsim.hunt.spent",
                "0");
        hunt.end("core");
        hunt.begin("orders");
        hunt.end("orders");
        assertThat(hunt.begin("web")).containsEntry("dev.detsim.hunt.left", "1");
    }
}
