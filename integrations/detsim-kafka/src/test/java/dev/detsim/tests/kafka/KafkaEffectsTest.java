package dev.detsim.tests.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.SideEffect;
import dev.detsim.net.protocol.KafkaEffects;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own serializers write the messages, in every version that its clients can use. */
class KafkaEffectsTest {
    private static final Uuid TOPIC = new Uuid(7, 8);

    private final List<SideEffect> effects = new ArrayList<>();
    private final EffectDecoder decoder =
            new KafkaEffects().detect(request(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData()), new byte[0])
                    .orElseThrow();

    private static byte[] frame(ApiMessage header, short headerVersion, ApiMessage body, int version) {
        ByteBuffer message = RequestUtils.serialize(header, headerVersion, body, (short) version);
        return ByteBuffer.allocate(Integer.BYTES + message.remaining()).putInt(message.remaining()).put(message)
                .array();
    }

    private static byte[] request(ApiKeys api, int version, ApiMessage body) {
        var header = new RequestHeader(api, (short) version, "client", 5);
        return frame(header.data(), header.headerVersion(), body, version);
    }

    /** The bytes arrive one by one. */
    private void exchange(ApiKeys api, int version, ApiMessage request, ApiMessage response) {
        for (byte next : request(api, version, request)) {
            decoder.fromClient(new byte[] {next}, effects::add);
        }
        for (byte next : frame(new ResponseHeaderData().setCorrelationId(5), api.responseHeaderVersion((short) version),
                response, version)) {
            decoder.fromServer(new byte[] {next});
        }
    }

    private void metadata(int version) {
        var response = new MetadataResponseData().setClusterId("cluster");
        response.brokers().add(new MetadataResponseBroker().setHost("kafka").setRack("a"));
        response.topics().add(new MetadataResponseTopic().setName("orders").setTopicId(TOPIC)
                .setPartitions(List.of(new MetadataResponsePartition().setReplicaNodes(List.of(1, 2)))));
        exchange(ApiKeys.METADATA, version, new MetadataRequestData(), response);
    }

    /** The broker accepts the second of two partitions. */
    private void produce(int version, String transaction) {
        produce(version, transaction,
                MemoryRecords.withIdempotentRecords(Compression.NONE, 3, (short) 0, 10,
                        new SimpleRecord("paid 1".getBytes(UTF_8)),
                        new SimpleRecord("key".getBytes(UTF_8), "lost".getBytes(UTF_8))));
    }

    private void produce(int version, String transaction, MemoryRecords records) {
        var request = new ProduceRequestData().setAcks((short) -1).setTransactionalId(transaction);
        request.topicData().add(new TopicProduceData().setName("orders").setTopicId(TOPIC).setPartitionData(List.of(
                new PartitionProduceData().setRecords(records),
                new PartitionProduceData().setIndex(1).setRecords(records))));
        var response = new ProduceResponseData();
        response.responses().add(new TopicProduceResponse().setName("orders").setTopicId(
                TOPIC).setPartitionResponses(
                        List.of(
                                new PartitionProduceResponse().setErrorCode((short) 6).setErrorMessage("no leader")
                                        .setRecordErrors(List.of(
                                                new BatchIndexAndErrorMessage().setBatchIndexErrorMessage("first"))),
                                new PartitionProduceResponse().setIndex(1))));
        exchange(ApiKeys.PRODUCE, version, request, response);
    }

    @Test
    void onlyAcceptedRecordsCount() {
        for (short ofMetadata : ApiKeys.METADATA.allVersions().stream().filter(version -> version >= 10).toList()) {
            metadata(ofMetadata);
            for (short version : ApiKeys.PRODUCE.allVersions()) {
                effects.clear();
                produce(version, "");
                assertThat(effects).as("version %d", version)
                        .map(each -> each.kind() + ": " + each.words() + ", " + each.key())
                        .containsExactly("record for orders: paid, orders 1 3 0 10",
                                "record for orders: lost, orders 1 3 0 11");
            }
        }
    }

    /** The values have short and long repeats, and parts that cannot be compressed. The largest fill several blocks. */
    @ParameterizedTest
    @ValueSource(strings = {"none", "gzip", "snappy", "lz4"})
    void theValuesAndHeadersOfACompressedBatchAreRead(String codec) {
        var random = new Random(1);
        for (int words : List.of(1, 30, 3000)) {
            effects.clear();
            String text = Stream.generate(() -> random.ints(1 + random.nextInt(80), 'a', 'z')
                    .mapToObj(Character::toString).collect(joining())
                    .repeat(words == 30 ? 9 : 1 + random.nextInt(8) / 7))
                    .limit(words).collect(joining(" "));
            var record = new SimpleRecord(0, new byte[0], text.getBytes(UTF_8),
                    new Header[] {new RecordHeader("type", "CANCELLED".getBytes(UTF_8))});
            produce(9, "", MemoryRecords.withRecords(Compression.of(codec).build(), record, record));
            assertThat(effects).map(SideEffect::words).hasSize(2).containsOnly(text + " type CANCELLED");
        }
    }

    @Test
    void whatIsNotUnderstoodIsAGap() {
        produce(9, "", MemoryRecords.withRecords(Compression.zstd().build(), new SimpleRecord(new byte[1])));
        for (ApiKeys api : ApiKeys.values()) {
            if (api.name().matches("(CREATE|DELETE)_TOPICS|SHARE_ACKNOWLEDGE|LIST_OFFSETS|.*HEARTBEAT")
                    && !api.clusterAction) {
                decoder.fromClient(request(api, api.latestVersion(), api.messageType.newRequest()), effects::add);
            }
        }
        assertThat(effects).map(effect -> effect.kind() + " " + effect.traits()).containsExactly(
                "record for orders [REPEATABLE, UNREADABLE]", "the compressed values of a record for orders []",
                "Kafka request 19 []", "Kafka request 20 []", "Kafka request 79 []");
    }

    @Test
    void theRecordsOfATransactionCountOnlyIfItCommits() {
        for (short version : ApiKeys.END_TXN.allVersions()) {
            effects.clear();
            for (boolean commits : List.of(false, true)) {
                produce(9, "shop");
                assertThat(effects).isEmpty();
                exchange(ApiKeys.END_TXN, version,
                        new EndTxnRequestData().setTransactionalId("shop").setCommitted(commits),
                        new EndTxnResponseData());
            }
            assertThat(effects).as("version %d", version).hasSize(2);
        }
    }

    @Test
    void onlyAnAcceptedOffsetIsAnAcknowledgement() {
        for (short version : ApiKeys.OFFSET_COMMIT.allVersions()) {
            effects.clear();
            var response =
                    new OffsetCommitResponseData().setTopics(List.of(new OffsetCommitResponseTopic().setName("orders")
                            .setTopicId(TOPIC)
                            .setPartitions(List.of(new OffsetCommitResponsePartition().setErrorCode((short) 25),
                                    new OffsetCommitResponsePartition()))));
            exchange(ApiKeys.OFFSET_COMMIT, version, new OffsetCommitRequestData().setGroupId("shop"), response);
            assertThat(effects).as("version %d", version).map(SideEffect::type)
                    .containsExactly(SideEffect.Type.ACKNOWLEDGEMENT);
        }
    }
}
