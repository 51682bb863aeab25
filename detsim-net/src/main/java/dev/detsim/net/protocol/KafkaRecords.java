package dev.detsim.net.protocol;

import dev.detsim.core.effect.SideEffect;
import dev.detsim.core.effect.SideEffect.Trait;
import dev.detsim.core.effect.WireText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Reads Kafka's record batches. */
final class KafkaRecords {
    /** The bits of a batch's attributes that name its compression. */
    private static final int COMPRESSION = 7;
    /** Maximum number of records in a batch. Each has at least seven bytes. */
    private static final int MOST = Decompression.LARGEST / 7;

    private KafkaRecords() {
    }

    /** Returns the effects of a batch. The broker drops a repeat with the same producer and sequence number, so these are the idempotency key. */
    static List<SideEffect> effectsOf(KafkaMessage batch, String topic, String partition) {
        int compression = batch.skip(21).in.getShort() & COMPRESSION;
        long producer = batch.skip(20).in.getLong();
        String stream = partition + " " + producer + " " + batch.in.getShort() + " ";
        int sequence = batch.in.getInt();
        int count = Math.min(batch.in.getInt(), MOST);
        Optional<KafkaMessage> records = decompressed(compression, batch.in).map(KafkaMessage::new);
        var record = SideEffect.of(SideEffect.Type.RECORD, "record for", topic).withIf(true, Trait.REPEATABLE)
                .withIf(records.isEmpty(), Trait.UNREADABLE);
        var effects = new ArrayList<SideEffect>();
        for (int index = 0; index < count; index++) {
            effects.add(record.withValues(records.map(each -> textOf(each.field())).orElse(""))
                    .withKey(producer < 0 ? "" : stream + (sequence + index)));
        }
        if (records.isEmpty()) {
            effects.add(SideEffect.unknown("the compressed values of a " + record.kind()));
        }
        return effects;
    }

    /** The JDK has no decoder for the remaining codec, Zstandard. */
    private static Optional<ByteBuffer> decompressed(int compression, ByteBuffer records) {
        return switch (compression) {
            case 0 -> Optional.of(records);
            case 1 -> Decompression.gzip(records);
            case 2 -> Decompression.snappy(records);
            case 3 -> Decompression.lz4(records);
            default -> Optional.empty();
        };
    }

    /** Returns the text of the value and the headers. The key says which entity a record is about, and not what has happened to it. */
    private static String textOf(KafkaMessage record) {
        var _ = record.skip(1).unsignedVarint(); // the timestamp
        var _ = record.unsignedVarint(); // the offset
        var _ = record.field(); // the key
        var text = new StringJoiner(" ").add(WireText.of(record.field().in));
        for (long headers = record.unsignedVarint() >>> 1; headers > 0; headers--) {
            text.add(record.field().text()).add(WireText.of(record.field().in));
        }
        return text.toString();
    }
}
