package dev.detsim.ci;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.tests.docs.Repository;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each slow test is in the gate or in exactly one slice. */
class SlicesTest {
    @Test
    void theGateAndFourSlicesRunEachSlowTestOfThisRepositoryOnce() {
        List<TestClass> classes = TestClasses.in(Repository.ROOT);
        List<String> slices = new Slices(Repository.ROOT, classes).rotating();
        var planner = new Planner(Repository.ROOT, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));

        var selected = Stream.concat(Stream.of(Slices.GATE), slices.stream())
                .flatMap(name -> planner.named(name).ids(name).stream()).toList();

        assertThat(slices).hasSize(4);
        assertThat(selected).doesNotHaveDuplicates()
                .containsAll(classes.stream().filter(TestClass::hasSlowTests).map(TestClass::id).toList());
        assertThat(classes).filteredOn(type -> Repository.text(type.file()).matches("(?s).*\nclass \\w+Test .*"))
                .isNotEmpty()
                .filteredOn(type -> type.tiers().isEmpty()).as("classes in which CI recognizes no test").isEmpty();
    }

    @Test
    void aNewModuleNeedsASlice(@TempDir Path root) {
        var repository = new SampleRepository(root);
        repository.write("c/pom.xml", SampleRepository.POM);
        repository.test("c", "NewTest", SampleRepository.SLOW_METHOD);

        assertThatThrownBy(() -> repository.ci("plan")).hasMessageContainingAll("[p.NewTest] is in no slice", "[c]");
    }

    @ParameterizedTest
    @CsvSource({"second a *, two lines for [a]", "second a p.GateTest, two lines for [a:p.GateTest]",
        "gate a RenamedTest, matches nothing", "gate gone *, matches nothing", "gate b GateTest, matches nothing",
        "all a MixedTest, reserved", "second a, expected SLICE MODULE CLASS"})
    void aLineThatRepeatsAnotherOrMatchesNothingIsRejected(String line, String message, @TempDir Path root) {
        var repository = new SampleRepository(root);
        repository.write(".ci/slices", SampleRepository.SLICES + line);

        assertThatThrownBy(() -> repository.ci("plan")).isInstanceOf(CiException.class).hasMessageContaining(message);
    }

    @Test
    void aLineForAClassMovesItOutOfItsModulesSlice(@TempDir Path root) {
        var repository = new SampleRepository(root);
        repository.write(".ci/slices", SampleRepository.SLICES + "first b OtherTest # for the balance");

        repository.ci("plan", "second");
        assertThat(repository.plan()).containsExactly("second b:p.ServerTest");
        repository.ci("plan", "all");
        assertThat(repository.plan()).containsExactlyInAnyOrder("gate a:p.GateTest", "first a:p.MixedTest",
                "first b:p.OtherTest", "second b:p.ServerTest");
    }
}
