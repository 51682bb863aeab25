package dev.detsim.programs;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** Brokers that keep Kafka's batches of records, and a producer that compresses them with Zstandard, whose library is native. */
public final class KafkaLogProgram implements Service {
    private static final int PORT = 9092;
    private static final int PATIENCE_MILLIS = 1000;
    private static final int RECORDS = 50;

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException {
        Files.createDirectories(machine.disk());
        ServerSocket server = new ServerSocket();
        server.bind(new InetSocketAddress(machine.host(), PORT));
        Thread.ofPlatform().daemon().start(() -> accept(server, machine.disk()));
        return server;
    }

    private static void accept(ServerSocket server, Path disk) {
        while (!server.isClosed()) {
            try (Socket producer = server.accept()) {
                producer.setSoTimeout(PATIENCE_MILLIS);
                store(producer, disk);
            } catch (IOException thisOneIsGone) {
                // The next one may come.
            }
        }
    }

    /** The batch is written as it came; the answer is the sum of what is in it, read from the disk. */
    private static void store(Socket producer, Path disk) throws IOException {
        DataInputStream in = new DataInputStream(producer.getInputStream());
        Path log = disk.resolve(in.readLong() + ".log");
        Files.write(log, in.readNBytes(in.readInt()));
        long sum = 0;
        for (Record each : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(log))).records()) {
            sum += each.value().getLong();
        }
        new DataOutputStream(producer.getOutputStream()).writeLong(sum);
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Producer(hosts);
    }

    private record Producer(List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws IOException {
            ByteBuffer batch = MemoryRecords.withRecords(Compression.zstd().build(), records(question)).buffer();
            try (Socket broker = new Socket()) {
                broker.connect(new InetSocketAddress(Service.turn(hosts, question), PORT), PATIENCE_MILLIS);
                broker.setSoTimeout(PATIENCE_MILLIS);
                DataOutputStream out = new DataOutputStream(broker.getOutputStream());
                out.writeLong(question);
                out.writeInt(batch.remaining());
                out.write(batch.array(), batch.arrayOffset() + batch.position(), batch.remaining());
                return batch.remaining() + " bytes, " + new DataInputStream(broker.getInputStream()).readLong();
            }
        }

        private static SimpleRecord[] records(long question) {
            SimpleRecord[] records = new SimpleRecord[RECORDS];
            for (int i = 0; i < RECORDS; i++) {
                records[i] = new SimpleRecord(i, null, ByteBuffer.allocate(100).putLong(question * i).array());
            }
            return records;
        }

        @Override
        public void close() {
            // Each question has a connection of its own.
        }
    }
}
