package dev.detsim.net.protocol;

import dev.detsim.core.effect.EffectDecoder;
import dev.detsim.core.effect.EffectProtocol;
import dev.detsim.core.effect.SideEffect;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reports the records that Kafka's brokers accept, and the polls and offset commits of consumers. */
public final class KafkaEffects implements EffectProtocol {
    private static final short PRODUCE = 0;
    private static final short FETCH = 1;
    private static final short METADATA = 3;
    private static final short OFFSET_COMMIT = 8;
    private static final short API_VERSIONS = 18;
    private static final short INIT_PRODUCER_ID = 22;
    private static final short END_TXN = 26;
    private static final short TXN_OFFSET_COMMIT = 28;
    /** The versions of each request. A later one may have another layout. */
    private static final Map<Short, Versions> VERSIONS = Map.of(PRODUCE, new Versions(9, 13), METADATA,
            new Versions(9, 13), OFFSET_COMMIT, new Versions(8, 10), INIT_PRODUCER_ID, new Versions(2, 6), END_TXN,
            new Versions(3, 5), TXN_OFFSET_COMMIT, new Versions(3, 6));
    /** The other requests that change no data: they read, log in, send metrics, or keep a client in its group or transaction. */
    private static final Set<Integer> WITHOUT_EFFECT =
            Set.of(2, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 23, 24, 25, 29, 32,
                    35, 36, 41, 46, 48, 50, 55, 60, 61, 65, 66, 68, 69, 71, 72, 74, 75, 76, 77, 88, 89, 90);
    private static final SideEffect ACKNOWLEDGEMENT = SideEffect.of(SideEffect.Type.ACKNOWLEDGEMENT, "", "");

    // These maps are never iterated.
    private final Map<String, String> topicsById = new HashMap<>();
    /** The effects that wait for a commit, by transactional ID. */
    private final Map<String, List<Runnable>> transactions = new HashMap<>();

    private record Versions(int firstFlexible, int latest) {
    }

    /** Creates the protocol of one run. */
    public KafkaEffects() {
    }

    /** Each client first asks for the broker's versions. */
    @Override
    public Optional<EffectDecoder> detect(byte[] fromClient, byte[] fromServer) {
        var in = ByteBuffer.wrap(fromClient);
        boolean isKafka = fromClient.length > 2 * Integer.BYTES && in.getInt() == in.remaining()
                && in.getShort() == API_VERSIONS;
        return isKafka ? Optional.of(new Decoder()) : Optional.empty();
    }

    private final class Decoder implements EffectDecoder {
        private final KafkaMessage.Frames requests = new KafkaMessage.Frames();
        private final KafkaMessage.Frames responses = new KafkaMessage.Frames();
        /** The readers of the awaited responses, by correlation ID. */
        private final Map<Integer, Consumer<KafkaMessage>> pending = new HashMap<>(); // never iterated

        @Override
        public void fromClient(byte[] bytes, Consumer<SideEffect> effects) {
            requests.add(bytes, request -> onRequest(request, effects));
        }

        @Override
        public void fromServer(byte[] bytes) {
            responses.add(bytes, response -> Optional.ofNullable(pending.remove(response.in.getInt()))
                    .ifPresent(reader -> reader.accept(response)));
        }

        private void onRequest(KafkaMessage request, Consumer<SideEffect> effects) {
            short api = request.in.getShort();
            int version = request.in.getShort();
            int correlation = request.in.getInt();
            Versions known = VERSIONS.get(api);
            if (api == FETCH) {
                effects.accept(SideEffect.of(SideEffect.Type.POLL, "", ""));
            } else if (known != null && version > known.latest) {
                effects.accept(SideEffect.unknown("version " + version + " of Kafka request " + api));
            } else if (known != null) {
                var _ = request.string(); // the client's ID
                request.isFlexible = version >= known.firstFlexible;
                request.skipTags();
                Consumer<KafkaMessage> reader = read(api, version, request, effects);
                pending.put(correlation, response -> {
                    response.isFlexible = request.isFlexible;
                    response.skipTags();
                    reader.accept(response);
                });
            } else if (!WITHOUT_EFFECT.contains((int) api)) {
                effects.accept(SideEffect.unknown("Kafka request " + api));
            }
        }
    }

    /** Reads the body of a request, and returns the reader of its response. */
    private Consumer<KafkaMessage> read(short api, int version, KafkaMessage request, Consumer<SideEffect> effects) {
        return switch (api) {
            case PRODUCE -> produce(version, request, effects);
            case METADATA -> response -> readTopicIds(version, response);
            case OFFSET_COMMIT -> response -> readOffsetCommit(version, response, effects);
            default -> readTransaction(api, request, effects);
        };
    }

    private Consumer<KafkaMessage> readTransaction(short api, KafkaMessage request, Consumer<SideEffect> effects) {
        String transaction = request.string();
        if (api == TXN_OFFSET_COMMIT) {
            return _ -> afterCommit(transaction, () -> effects.accept(ACKNOWLEDGEMENT));
        }
        // A producer that registers again aborts its earlier transaction.
        boolean commits = api == END_TXN && request.skip(Long.BYTES + Short.BYTES).in.get() != 0;
        return response -> {
            List<Runnable> ended =
                    response.skip(Integer.BYTES).in.getShort() == 0 ? transactions.remove(transaction) : null;
            if (commits && ended != null) {
                ended.forEach(Runnable::run);
            }
        };
    }

    private void afterCommit(String transaction, Runnable effect) {
        if (transaction.isEmpty()) {
            effect.run();
        } else {
            transactions.computeIfAbsent(transaction, _ -> new ArrayList<>()).add(effect);
        }
    }

    private Consumer<KafkaMessage> produce(int version, KafkaMessage request, Consumer<SideEffect> effects) {
        String transaction = request.string();
        boolean hasResponse = request.in.getShort() != 0;
        var records = new LinkedHashMap<String, List<SideEffect>>();
        request.skip(Integer.BYTES).forEach(() -> {
            String topic = topic(request, version >= 13);
            request.forEach(() -> {
                String partition = topic + " " + request.in.getInt();
                records.put(partition, KafkaRecords.effectsOf(request.take(request.length()), topic, partition));
            });
        });
        if (!hasResponse) {
            records.values().forEach(batch -> batch.forEach(effects));
        }
        return response -> response.forEach(() -> {
            String topic = topic(response, version >= 13);
            response.forEach(() -> {
                List<SideEffect> batch = records.getOrDefault(topic + " " + response.in.getInt(), List.of());
                if (response.in.getShort() == 0) {
                    afterCommit(transaction, () -> batch.forEach(effects));
                }
                response.skip(Long.BYTES * (version >= 5 ? 3 : 2));
                if (version >= 8) {
                    response.forEach(() -> response.skip(Integer.BYTES).string());
                    var _ = response.string();
                }
            });
        });
    }

    private String topic(KafkaMessage message, boolean isId) {
        return isId ? topicsById.getOrDefault(message.uuid(), "a topic") : message.string();
    }

    private void readTopicIds(int version, KafkaMessage response) {
        if (version < 10) {
            return;
        }
        response.skip(Integer.BYTES).forEach(() -> {
            var _ = response.skip(Integer.BYTES).string(); // the broker's host
            var _ = response.skip(Integer.BYTES).string(); // its rack
        });
        var _ = response.string(); // the cluster's ID
        response.skip(Integer.BYTES).forEach(() -> {
            String name = response.skip(Short.BYTES).string();
            topicsById.put(response.uuid(), name);
            response.skip(1).forEach(() -> {
                response.skip(Short.BYTES + 3 * Integer.BYTES);
                for (int listOfReplicas = 0; listOfReplicas < 3; listOfReplicas++) {
                    response.skip(response.length() * Integer.BYTES);
                }
            });
            response.skip(Integer.BYTES);
        });
    }

    private void readOffsetCommit(int version, KafkaMessage response, Consumer<SideEffect> effects) {
        response.skip(version >= 3 ? Integer.BYTES : 0).forEach(() -> {
            var _ = topic(response, version >= 10);
            response.forEach(() -> {
                if (response.skip(Integer.BYTES).in.getShort() == 0) {
                    effects.accept(ACKNOWLEDGEMENT);
                }
            });
        });
    }
}
