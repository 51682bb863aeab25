package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FaultDescriptionsTest {
    private static FaultEvent fault(String line) {
        return PlanText.parse("faults listed\nfault " + line).faults().orElseThrow().getFirst();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kill n1 at 1s for 2.5s | n1 is killed, and restarts 2.5 s later
            kill n1,n2 at 1s for 0.9996s | n1, n2 are killed, and restart 1 s later
            power-off n1 at 1s for 0.123456789s | n1 has a power failure, and restarts 123 ms later
            pause n1 at 1s for 0.00002s | n1 is paused for 20 µs
            partition n1 at 1s for 3s | network partition between [n1] and the other nodes for 3 s
            partition-one-way n1 at 1s for 1200s | one-way network partition drops packets from [n1] to the other nodes for 1200 s
            bridge a,b,c at 1s for 3s | network partition splits [a, b, c] into two halves joined by one node for 3 s
            majorities-ring a,b,c,d at 1s for 3s | network partition lets each of [a, b, c, d] reach a different majority for 3 s
            slow-link n1,n2 at 1s for 3s by 30ms | packets from n1 to n2 get about 30 ms of extra latency for 3 s
            slow-link n1 at 1s for 3s by 140ms inbound | packets to n1 are delayed by 140 ms for 3 s
            slow-link n1 at 1s for 30s by 2500ms outbound | packets from n1 are delayed by 2.5 s for 30 s
            hold n1 at 1s for 3s | packets from n1 are held back for 3 s, then delivered
            loss at 1s for 3s of 12% | 12% of packets are lost, and as many datagrams duplicated, for 3 s
            reordering at 1s for 3s of 12% | 12% of packets are reordered for 3 s
            reordering n1,n2 at 1s for 3s of 40% | 40% of packets to n1, n2 are reordered for 3 s
            corruption at 1s for 3s of 12% | 12% of packets are corrupted and dropped for 3 s
            bandwidth at 1s for 3s to 100kB/s | network bandwidth is limited to 100 kB/s for 3 s
            clock-jump n1 at 1s for 3s by -1500ms | the clock of n1 jumps 1.5 s back, and is corrected 3 s later
            disk-stall n1 at 1s for 0s | the disk of n1 stalls for 0 ns
            disk-error n1 at 1s for 3s of 50% | 50% of disk reads, writes and fsyncs on n1 fail for 3 s
            reset n1 at 1s for 3s | all connections of n1 are reset
            reset-one-way n1 at 1s for 3s | all connections of n1 are reset, but only its peers are notified
            """)
    void describesEachKind(String line, String sentence) {
        assertThat(fault(line).description()).isEqualTo(sentence);
    }

    @Test
    void namesTheOtherSideOfAPartitionIfTheNodesAreKnown() {
        assertThat(fault("partition n1 at 1s for 3s").description(List.of("n1", "n2", "n3")))
                .isEqualTo("network partition between [n1] and [n2, n3] for 3 s");
    }
}
