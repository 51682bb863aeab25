package dev.detsim.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.runner.common.ClassFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code detsim.watch} names. */
class WatchedFieldsTest {
    private static final String HERE = Fields.class.getName();
    private final WatchedFields fields = new WatchedFields(new ClassFiles(Fields.class.getClassLoader()));

    @Test
    void aFieldIsThatOfTheClassThatDeclaresIt() {
        assertThat(fields.named(HERE + ".Child.own, " + HERE + "$Child.inherited," + HERE + ".Child.own"))
                .containsExactly(HERE + "$Child.own", HERE + "$Parent.inherited");
    }

    @Test
    void aClassStandsForItsFields() {
        assertThat(fields.named(HERE + ".Parent")).containsExactly(HERE + "$Parent.inherited");
        assertThat(fields.named(HERE + ".Child")).contains(HERE + "$Child.all", HERE + "$Child.count").hasSize(7);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "dev.detsim.runner.plan.Fields.Child.onw | did you mean dev.detsim.runner.plan.Fields$Child.own?",
        "dev.detsim.runner.plan.Fields$Parent.something | has no such field; its fields are inherited",
        "dev.detsim.runner.plan.Fields | dev.detsim.runner.plan.Fields has no field",
        "Child.own | there is no such field or class on the class path; did you mean dev.detsim.runner.plan.Fields$Child.own?",
        "dev.detsim.runner.plan.Feilds | there is no such field or class on the class path; did you mean dev.detsim.runner.plan.Fields?",
        "nonsense | there is no such field or class on the class path; expected names such as com.example.Lease.owner",
        "java.lang.Thread.name | there is no such field or class on the class path",
    })
    void aNameThatMeansNoneIsAMistake(String name, String why) {
        assertThatThrownBy(() -> fields.named(name)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("detsim.watch names [" + name + "]: ").hasMessageContaining(why);
    }
}
