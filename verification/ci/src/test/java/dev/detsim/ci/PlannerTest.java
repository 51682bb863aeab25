package dev.detsim.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The share of the changed tests in {@link SampleRepository} is enough for one of the classes of the module {@code b}. */
class PlannerTest {
    private static final String GATE = "gate a:p.GateTest";
    private static final String FIRST = "first a:p.MixedTest";

    private SampleRepository repository;

    @BeforeEach
    void create(@TempDir Path root) {
        repository = new SampleRepository(root);
    }

    @Test
    void onlyTheCounterRotatesTheSlice() {
        repository.write("README.md", "a further commit");
        repository.commit();
        assertThat(repository.ci("plan")).contains("Turn 0 has the slice [first]", "has 2 commit(s)");
        assertThat(repository.plan()).containsExactly(GATE, FIRST);

        repository.startTurn(1);
        repository.ci("plan");
        assertThat(repository.plan()).containsExactly(GATE, "second b:p.OtherTest", "second b:p.ServerTest");

        repository.startTurn(2);
        repository.ci("plan");
        assertThat(repository.plan()).containsExactly(GATE, FIRST);
    }

    @Test
    void aChangedTestRunsUntilTheNextTurn() {
        repository.test("b", "OtherTest", SampleRepository.SLOW_METHOD + "\n");
        repository.ci("plan");
        assertThat(repository.plan()).as("not committed").contains("changed b:p.OtherTest");

        repository.startTurn(2);
        repository.commit();
        repository.ci("plan");
        assertThat(repository.plan()).as("committed with the counter").contains("changed b:p.OtherTest");

        repository.write(".ci/turn", "4");
        assertThat(repository.ci("plan")).contains("is not committed yet");
        assertThat(repository.plan()).containsExactly(GATE, FIRST);
    }

    @ParameterizedTest
    @ValueSource(strings = {"java/p/Servers.java", "kotlin/p/Servers.kt", "projects/shop/src/test/java/CartTest.java",
        "resources/shop/data.txt", "resources/dev/detsim/shop.txt"})
    void aChangedHelperSelectsTheTestsThatNameIt(String file) {
        repository.write("b/src/test/" + file, "changed");

        repository.ci("plan");

        assertThat(repository.plan()).containsExactly(GATE, FIRST, "changed b:p.ServerTest");
    }

    @Test
    void aChangedScriptSelectsOneTestOfTheModuleThatNamesIt() {
        repository.write("b/pom.xml", SampleRepository.POM + "<!-- build/score -->");
        repository.write("build/score", "changed");

        repository.ci("plan");

        assertThat(repository.plan()).containsExactly(GATE, FIRST, "changed b:p.OtherTest");
    }

    @Test
    void changedTestsBeyondTheShareAreNamedButANewTestAlwaysRuns() {
        repository.write("b/src/test/java/p/Servers.java", "changed");
        repository.test("b", "OtherTest", SampleRepository.SLOW_METHOD + "\n");
        repository.test("b", "NewTest", SampleRepository.SLOW_METHOD);

        assertThat(repository.ci("plan")).contains("[p.ServerTest] is left out. Run it with .ci/run second");
        assertThat(repository.plan()).containsExactly(GATE, FIRST, "changed b:p.NewTest", "changed b:p.OtherTest");
    }

    @Test
    void withoutHistoryEveryFileCountsAsChanged() {
        new Git(repository.root).run("checkout", "--quiet", "--orphan", "shallow");
        repository.commit();

        assertThat(repository.ci("plan")).contains("every file counts as changed", "is left out");
        assertThat(repository.plan()).anyMatch(line -> line.startsWith("changed "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "one", "1 2", "99999999999"})
    void aCounterThatIsNoNumberIsRejected(String text) {
        repository.write(".ci/turn", text);

        assertThatThrownBy(() -> repository.ci("plan")).isInstanceOf(CiException.class)
                .hasMessageContaining("contains [" + text + "]: expected a number");
    }
}
