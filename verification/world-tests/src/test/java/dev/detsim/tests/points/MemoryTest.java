package dev.detsim.tests.points;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plain memory of the project's own classes has scheduling points under some seeds, and under all where the property names the class. */
class MemoryTest {
    /** How many seeds lose an update of a field, an array, a map, and a map behind an interface of the program. */
    private static List<Integer> lost(Class<?> main, String... options) throws Exception {
        List<String> lines = AnotherJvm.run(Stream.concat(AnotherJvm.agent(), Stream.of(options)).toList(), main,
                List.of()).succeeded();
        return Stream.of(lines.getLast().split(" ")).map(Integer::valueOf).toList();
    }

    @Tag("slow")
    @Test
    void underSomeSeedsAndOnRequestUnderAll() throws Exception {
        List<Integer> some = lost(PlainCount.class);
        List<Integer> all = lost(PlainCount.class, "-Ddetsim.memory=" + PlainCount.class.getName());
        assertThat(some).allSatisfy(seeds -> assertThat(seeds).isPositive());
        assertThat(sum(all)).isGreaterThan(2 * sum(some));
        assertThat(lost(PlainCount.class)).isEqualTo(some);
        assertThat(lost(LateRequest.class)).as("what stands on Maven's command line comes after the agent")
                .isEqualTo(all);
    }

    @Tag("slow")
    @Test
    void aRequestCoversMethodsThatAClassInheritsFromTheJdk() throws Exception {
        List<Integer> all = lost(PlainCount.class, "-Ddetsim.memory=" + PlainCount.class.getName());
        assertThat(all.get(3)).isGreaterThan(all.get(2) / 2);
    }

    private static int sum(List<Integer> seeds) {
        return seeds.stream().mapToInt(Integer::intValue).sum();
    }

    /** A main class that asks for it when it runs already. */
    static final class LateRequest {
        private LateRequest() {
        }

        public static void main(String[] args) {
            System.setProperty("detsim.memory", "dev.detsim.tests.points.PlainCount");
            PlainCount.main(args);
        }
    }
}
