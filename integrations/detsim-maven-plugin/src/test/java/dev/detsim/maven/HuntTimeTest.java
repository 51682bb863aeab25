package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;

class HuntTimeTest {
    /** The modules after a find are hunted, too, and the build fails nevertheless. */
    @Test
    void aFindFailsTheBuildAfterTheLastModule() throws MojoFailureException {
        var hunt = new HuntTime(3);
        assertThat(hunt.begin("core")).containsEntry("dev.detsim.hunt.left", "3").containsEntry("dev.detsim.hunt.spent",
                "0");
        hunt.end("core", true);
        hunt.begin("orders");
        hunt.end("orders", false);
        assertThat(hunt.begin("web")).containsEntry("dev.detsim.hunt.left", "1");
        assertThatThrownBy(() -> hunt.end("web", true)).isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("orders");
    }

    @Test
    void withoutAFindTheBuildPasses() throws MojoFailureException {
        var hunt = new HuntTime(1);
        hunt.begin("core");
        hunt.end("core", true);
    }
}
