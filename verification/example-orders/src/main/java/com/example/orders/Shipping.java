package com.example.orders;

import java.net.http.HttpClient;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.Acknowledgment;
import org.springframework.stereotype.Component;
import org.springframework.util.backoff.FixedBackOff;
import org.springframework.web.client.RestClient;

/** Charges and ships each announced order. It runs only if a payment provider is configured. */
@Component
@ConditionalOnProperty("orders.provider")
class Shipping {
    private final JdbcTemplate database;
    private final RestClient provider;
    private final Executor background;
    private final Bug bug;

    Shipping(JdbcTemplate database, @Value("${orders.provider}") String url,
            @Qualifier("applicationTaskExecutor") Executor background, @Value("${orders.bug}") Bug bug) {
        this.database = database;
        this.background = background;
        this.bug = bug;
        var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        provider = RestClient.builder().baseUrl(url).requestFactory(new JdkClientHttpRequestFactory(http)).build();
    }

    /** Spring's default drops a record after ten attempts. */
    @Bean
    static DefaultErrorHandler retryForever() {
        return new DefaultErrorHandler(new FixedBackOff(1_000, FixedBackOff.UNLIMITED_ATTEMPTS));
    }

    @KafkaListener(topics = "orders", groupId = "shipping")
    void onOrder(String id, Acknowledgment record) {
        if (bug == Bug.EARLY_ACK) {
            record.acknowledge();
            background.execute(() -> ship(id));
        } else {
            ship(id);
            record.acknowledge();
        }
    }

    private void ship(String id) {
        var payment = provider.post().uri("/payments").body(Map.of("order", id, "cents", 500));
        if (bug != Bug.RETRY_WITHOUT_KEY) {
            payment.header("Idempotency-Key", id);
        }
        payment.retrieve().toBodilessEntity();
        database.update("insert into shipment values (?, ?, now()) on conflict do nothing", id, UUID.randomUUID());
    }
}
