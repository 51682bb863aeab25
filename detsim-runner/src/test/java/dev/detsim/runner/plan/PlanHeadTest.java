package dev.detsim.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;

class PlanHeadTest {
    @Property(seed = "1", tries = 50)
    void findsTheTestNearTheEndOfTheHead(@ForAll @IntRange(min = 65_500, max = 65_540) int position,
            @ForAll @AlphaChars @StringLength(min = 1, max = 40) String name, @ForAll byte[] rest) throws IOException {
        var file = Files.createTempFile("plan", ".txt");
        try (var out = Files.newOutputStream(file)) {
            out.write(("\n".repeat(position) + "test " + name + "\r\n").getBytes(StandardCharsets.UTF_8));
            out.write(rest);
            assertThat(PlanHead.read(file).test()).contains(name);
        } finally {
            Files.delete(file);
        }
    }

    @Property(seed = "1", tries = 200)
    void anyNameOfAMissingClassIsReported(@ForAll String rest) {
        assertThat(new TestNames(getClass().getClassLoader()).missing("Gone" + rest)).isPresent();
    }
}
