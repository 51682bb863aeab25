package dev.detsim.tests.servers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.servers.Redis;
import dev.detsim.tests.jvm.ErrorSearch;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The comparison of side effects, with a real Redis. */
@Machine.Traces
@Tag("slow")
class KeyEffectsTest {
    @Test
    void onlyTheBrokenProgramsHaveFindings() throws IOException {
        Machine.require("redis-server");
        var reports = ErrorSearch.reports(Samples.class, KeyPrograms.class);

        assertThat(reports.remove("reserves")).contains("half done").containsPattern("write to key stock +1 +0 ");
        assertThat(reports.remove("dropsAJob")).contains("falsely acknowledged")
                .containsPattern("record for jobs +1 +0 ");
        assertThat(reports.remove("countsItsFailure")).contains("half done");
        assertThat(reports.remove("losesAJob")).containsPattern("take from jobs +1 +1 ")
                .containsPattern("write to key done:\\* +1 +0 ");
        assertThat(reports.remove("putsAJobElsewhere")).contains("half done");
        assertThat(reports).isEqualTo(Map.of("caches", "", "counts", "", "putsAJobBack", ""));
    }

    static final class Samples {
        private static KeyPrograms service(Sim sim) throws InterruptedException {
            Redis.start(sim, "redis");
            return new KeyPrograms(new Jedis("redis", 6379));
        }

        private static KeyPrograms withAJob(Sim sim) throws InterruptedException {
            KeyPrograms service = service(sim);
            List.of("jobs", "others").forEach(queue -> service.redis().rpush(queue, "7"));
            return service;
        }

        @Simulation
        void losesAJob(Sim sim) throws Exception {
            withAJob(sim).losesAJob();
        }

        @Simulation
        void putsAJobBack(Sim sim) throws Exception {
            withAJob(sim).putsAJobBack(new Jedis("redis", 6379), "jobs");
        }

        @Simulation
        void putsAJobElsewhere(Sim sim) throws Exception {
            withAJob(sim).putsAJobBack(new Jedis("redis", 6379), "others");
        }

        @Simulation
        void reserves(Sim sim) throws Exception {
            service(sim).reserves();
        }

        @Simulation
        void caches(Sim sim) throws Exception {
            service(sim).caches();
        }

        @Simulation
        void counts(Sim sim) throws Exception {
            service(sim).counts();
        }

        @Simulation
        void dropsAJob(Sim sim) throws Exception {
            service(sim).dropsAJob();
        }

        @Simulation
        void countsItsFailure(Sim sim) throws Exception {
            service(sim).countsItsFailure(new Jedis("redis", 6379));
        }
    }
}
