package dev.detsim.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.Simulator;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.LongTest;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.FilesystemNio2BlobStore;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

class S3Test {
    private record Store(Node node, S3Client client) {
    }

    private static Store start(Sim sim) throws InterruptedException {
        Node s3 = sim.node("s3").main(() -> S3Proxy.builder()
                .endpoint(URI.create("http://0.0.0.0:9000")).ignoreUnknownHeaders(true)
                .awsAuthentication(AuthenticationType.AWS_V2_OR_V4, "key", "secret")
                .blobStore(new FilesystemNio2BlobStore(Files.createDirectories(Path.of("/tmp/s3")).toString()))
                .build().start()).start();
        S3Client client = S3Client.builder()
                .endpointOverride(URI.create("http://s3:9000")).forcePathStyle(true).region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("key", "secret")))
                .build();
        retry(sim, client::listBuckets);
        client.createBucket(request -> request.bucket("bucket"));
        return new Store(s3, client);
    }

    private static void retry(Sim sim, Runnable call) throws InterruptedException {
        sim.eventually("an answer from S3", Duration.ofMinutes(2), () -> {
            try {
                call.run();
                return true;
            } catch (SdkException e) {
                throw new AssertionError(e);
            }
        });
    }

    private void put(Sim sim, Store store, String key) throws InterruptedException {
        retry(sim, () -> store.client.putObject(request -> request.bucket("bucket").key(key),
                RequestBody.fromString(key)));
    }

    private void assertHas(Sim sim, Store store, String key) throws InterruptedException {
        retry(sim,
                () -> assertThat(
                        store.client.getObjectAsBytes(request -> request.bucket("bucket").key(key)).asUtf8String())
                        .isEqualTo(key));
    }

    @Simulation(seeds = 1, races = "off")
    void objectsSurviveTheFaultsOfOneSeed(Sim sim) throws Exception {
        objectsSurviveKillsAndPartitions(sim);
    }

    /** Run it with {@code -Ddetsim.check=all} to compare each seed with its replay in another JVM. */
    @LongTest(quickForm = "objectsSurviveTheFaultsOfOneSeed")
    @Simulation(seeds = 50, races = "off")
    void objectsSurviveKillsAndPartitions(Sim sim) throws Exception {
        Store store = start(sim);
        List<String> keys = List.of("a", "b", "c", "d", "e");
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PARTITION).quorum(0), List.of(store.node));
        for (String key : keys) {
            put(sim, store, key);
            Thread.sleep(200);
        }
        sim.heal();
        for (String key : keys) {
            assertHas(sim, store, key);
        }
    }

    /** The manual lists this limit. */
    @Test
    void aPowerFailureCanLoseObjects() {
        assertThat(LongStream.range(0, 10).mapToObj(seed -> Simulator.seed(seed).result(sim -> {
            Store store = start(sim);
            put(sim, store, "a");
            store.node.powerOff();
            store.node.start();
            assertHas(sim, store, "a");
        })).flatMap(run -> run.failure().stream()).findFirst()).get().asString().contains("an answer from S3");
    }
}
