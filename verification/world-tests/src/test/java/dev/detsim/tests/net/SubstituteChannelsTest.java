package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.twin.TwinHashes;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** macOS and Windows have no epoll under their asynchronous channels: there nodes have others, which make the same calls. */
@Tag("slow")
class SubstituteChannelsTest {
    @Test
    void theChannelsOfOtherSystemsMakeTheSameRuns() throws Exception {
        String provider = "-D" + AsynchronousChannelProvider.class.getName() + "=" + SubstituteChannels.class.getName();
        // The provider stands for JDK code, so its reflective calls must not be scheduling points.
        String withoutPoints = "-Ddetsim.share=" + SubstituteChannels.class.getName();
        List<String> options = Stream.concat(AnotherJvm.agent(), Stream.of(provider, withoutPoints)).toList();
        assertThat(AnotherJvm.run(options, SubstituteChannels.class, List.of("2")).succeeded()).isNotEmpty()
                .containsExactlyElementsOf(TwinHashes.hashes(AsynchronousTwinsTest.class, 2));
    }
}
