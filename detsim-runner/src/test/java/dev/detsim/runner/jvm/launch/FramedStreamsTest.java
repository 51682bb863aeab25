package dev.detsim.runner.jvm.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.NotEmpty;
import net.jqwik.api.constraints.Size;

class FramedStreamsTest {
    @Property(seed = "1", tries = 100)
    void separatesFramesFromOtherOutput(@ForAll List<byte @Size(max = 1000) []> writes,
            @ForAll @AlphaChars @NotEmpty String other)
            throws IOException {
        var pipe = new ByteArrayOutputStream();
        var expected = new ByteArrayOutputStream();
        for (var bytes : writes) {
            pipe.write(other.getBytes(StandardCharsets.UTF_8));
            FramedStreams.writer(pipe).write(bytes);
            expected.write(bytes);
        }
        var printed = new StringBuilder();

        assertThat(FramedStreams.reader(new ByteArrayInputStream(pipe.toByteArray()), printed::append).readAllBytes())
                .isEqualTo(expected.toByteArray());
        assertThat(printed).hasToString(other.repeat(writes.size()));
    }
}
