package com.example.orders;

import static com.github.tomakehurst.wiremock.client.WireMock.containing;
import static com.github.tomakehurst.wiremock.client.WireMock.created;
import static com.github.tomakehurst.wiremock.client.WireMock.post;
import static com.github.tomakehurst.wiremock.client.WireMock.postRequestedFor;
import static com.github.tomakehurst.wiremock.client.WireMock.urlEqualTo;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.options;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.github.tomakehurst.wiremock.WireMockServer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.client.TestRestTemplate;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.kafka.KafkaContainer;

/** Plain integration tests, which inject no fault. They need Docker, or detsim's Maven plugin. */
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT, properties = "spring.config.name=orders")
class OrdersIT {
    @ServiceConnection
    static final PostgreSQLContainer<?> DATABASE = new PostgreSQLContainer<>("postgres:17");
    @ServiceConnection
    static final KafkaContainer KAFKA = new KafkaContainer("apache/kafka:4.4.0");
    static final WireMockServer PROVIDER = new WireMockServer(options().dynamicPort());

    @Autowired
    TestRestTemplate shop;
    @Autowired
    JdbcTemplate database;
    @Autowired
    KafkaTemplate<String, String> kafka;

    private final String order = UUID.randomUUID().toString();

    @DynamicPropertySource
    static void startProvider(DynamicPropertyRegistry properties) {
        PROVIDER.start();
        PROVIDER.stubFor(post("/payments").willReturn(created()));
        properties.add("orders.provider", PROVIDER::baseUrl);
    }

    private HttpStatusCode place(String id) {
        return shop.exchange("/orders/" + id, HttpMethod.PUT, null, Void.class).getStatusCode();
    }

    private int number(String query, Object... values) {
        return database.queryForList(query, Integer.class, values).get(0);
    }

    private int stock() {
        return number("select stock from product");
    }

    private void awaitShipment(String id) {
        await().until(() -> number("select count(*) from shipment where order_id = ?", id) == 1);
    }

    private void verifyOnePayment() {
        PROVIDER.verify(1, postRequestedFor(urlEqualTo("/payments")).withRequestBody(containing(order)));
    }

    @Test
    void acceptsAnOrder() {
        assertEquals(HttpStatus.OK, place(order));
    }

    @Test
    void storesAnOrder() {
        place(order);
        assertEquals(1, number("select count(*) from purchase where id = ?", order));
    }

    @Test
    void takesAnItemFromTheStock() {
        int before = stock();
        place(order);
        assertEquals(before - 1, stock());
    }

    @Test
    void countsARepeatedOrderOnce() {
        int before = stock();
        place(order);
        place(order);
        assertEquals(before - 1, stock());
    }

    @Test
    void emptiesTheOutbox() {
        place(order);
        await().until(() -> number("select count(*) from outbox") == 0);
    }

    @Test
    void shipsAnOrder() {
        place(order);
        awaitShipment(order);
    }

    @Test
    void shipsSeveralOrders() {
        var orders = List.of(order + "-1", order + "-2", order + "-3");
        orders.forEach(this::place);
        orders.forEach(this::awaitShipment);
    }

    @Test
    void chargesAnOrderOnce() {
        place(order);
        awaitShipment(order);
        verifyOnePayment();
    }

    @Test
    void shipsAnOrderOfAnotherService() {
        kafka.send("orders", order).join();
        awaitShipment(order);
        verifyOnePayment();
    }

    @Test
    void refusesToDeleteAnOrder() {
        assertEquals(HttpStatus.METHOD_NOT_ALLOWED,
                shop.exchange("/orders/" + order, HttpMethod.DELETE, null, Void.class).getStatusCode());
    }
}
