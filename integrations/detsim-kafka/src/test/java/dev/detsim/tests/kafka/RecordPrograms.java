package dev.detsim.tests.kafka;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The main code of {@link RecordEffectsTest}. The broken methods have their bugs on purpose. */
@SuppressWarnings({"CatchAndPrintStackTrace", "FutureReturnValueIgnored"})
record RecordPrograms(KafkaProducer<String, String> producer, HttpClient client, URI store) {
    private void store(String order) throws IOException, InterruptedException {
        client.send(HttpRequest.newBuilder(store.resolve("/orders/" + order)).PUT(HttpRequest.BodyPublishers.noBody())
                .timeout(Duration.ofSeconds(5)).build(), HttpResponse.BodyHandlers.discarding());
    }

    void forgets() {
        producer.send(new ProducerRecord<>("orders", "7"));
    }

    void waits() throws InterruptedException, ExecutionException {
        producer.send(new ProducerRecord<>("orders", "7")).get();
    }

    void sendsInATransaction() {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("orders", "7"));
        producer.send(new ProducerRecord<>("invoices", "7"));
        producer.commitTransaction();
    }

    /** A search reports each place once, so the samples for the other protocol have their own. */
    void handleToo(String order) {
        handle(order);
    }

    /** Handles a record as a framework's listener does. */
    void handle(String order) {
        try {
            store(order);
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
